add_library(chokepoint_cli_testing STATIC golden.cpp sample_record.cpp temporary_folder.cpp)
target_link_libraries(chokepoint_cli_testing
  PUBLIC chokepoint::scenarios chokepoint_test_paths PRIVATE fmt::fmt GTest::gtest chokepoint::warnings)
target_include_directories(chokepoint_cli_testing PUBLIC ${PROJECT_SOURCE_DIR})
chokepoint_test_headers(chokepoint_cli_testing)

chokepoint_test_program(chokepoint::cli chokepoint_cli_testing fmt::fmt)
chokepoint_test_options(* LABELS unit)
chokepoint_test_options(
  FindingsMarkdown.SharesOneCommentAmongAllVariants
  LABELS long)
