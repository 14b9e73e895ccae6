# libFuzzer is part of clang; what is fuzzed is instrumented together with the target.
if(CHOKEPOINT_FUZZ)
  foreach(layer IN ITEMS chokepoint_gameday chokepoint_controller chokepoint_game_days)
    target_compile_options(${layer} PRIVATE -fsanitize=fuzzer-no-link,address)
  endforeach()
  foreach(target IN ITEMS answer_fuzz game_day_fuzz)
    add_executable(${target} ${target}.cpp)
    target_compile_options(${target} PRIVATE -fsanitize=fuzzer,address)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer,address)
    target_link_libraries(${target} PRIVATE chokepoint::game_days chokepoint::warnings)
  endforeach()
endif()

chokepoint_tests(tests FILES corpus_test hostile_test LINKS chokepoint::game_days LABELS unit)
