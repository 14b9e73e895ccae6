# The program itself, run as a user runs it.
add_library(chokepoint_e2e_testing STATIC process.cpp staged_days.cpp)
target_compile_definitions(chokepoint_e2e_testing PUBLIC CHOKEPOINT_VERSION="${PROJECT_VERSION}")
target_include_directories(chokepoint_e2e_testing PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint_e2e_testing
  PUBLIC chokepoint_cli_testing chokepoint::scenarios
  PRIVATE util GTest::gtest chokepoint::warnings)
chokepoint_test_headers(chokepoint_e2e_testing)

chokepoint_tests_need(${all_installed})
chokepoint_test_program(chokepoint_e2e_testing)
chokepoint_test_options(* LABELS e2e)
chokepoint_test_options(
  CalibrateCommand.OnOneGameDayPredictsAnotherOfAnotherDesign
  CalibrateCommand.SaysWhatAGameDayDoesNotTell
  Report.ReadsStandardInputOnce
  Run.KeepsLinesWithinAHundredColumns
  RunFolder.HasTheSameBytesForTheSameSeed
  RunFolder.IsTakenBackWhenAFileGrowsTooLargeAfterTheRun
  SearchCommand.ListsThreeFindingsEachWithItsTestedFix
  Terminal.ShowsHowFarALongRunIs
  LABELS long)
chokepoint_test_options(
  SearchCommand.CanBeAskedOfEveryScenarioOfTheLibrary
  SearchCommand.FindsTheHallThatTheMarketHungOnAndThatAllRemediesDoNot
  LABELS extended)

# The scripts, one file for each subject. Long tests that mostly wait begin early, and stand in two rows of
# RESOURCE_LOCK, so that others compute beside them all the time. Those with PROCESSORS 4 measure real time, so they
# begin two at a time, with nothing else beside them.
file(GLOB suites CONFIGURE_DEPENDS suites/*.cmake)
foreach(suite IN LISTS suites)
  include(${suite})
endforeach()
