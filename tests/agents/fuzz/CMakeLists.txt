# libFuzzer is part of clang; what is fuzzed is instrumented together with the target.
if(CHOKEPOINT_FUZZ)
  foreach(target IN ITEMS chokepoint_agents chokepoint_bloat chokepoint_proxy_messages)
    target_compile_options(${target} PRIVATE -fsanitize=fuzzer-no-link,address)
  endforeach()
  add_executable(parse_fuzz parse_fuzz.cpp)
  target_compile_options(parse_fuzz PRIVATE -fsanitize=fuzzer,address)
  target_link_options(parse_fuzz PRIVATE -fsanitize=fuzzer,address)
  target_link_libraries(parse_fuzz
    PRIVATE chokepoint::agents chokepoint_proxy_messages chokepoint::warnings)
endif()
