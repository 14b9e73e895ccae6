# tests/scenarios/fuzz instruments the library.
if(CHOKEPOINT_FUZZ)
  add_executable(terraform_fuzz terraform_fuzz.cpp)
  target_compile_options(terraform_fuzz PRIVATE -fsanitize=fuzzer,address)
  target_link_options(terraform_fuzz PRIVATE -fsanitize=fuzzer,address)
  target_link_libraries(terraform_fuzz PRIVATE chokepoint::import chokepoint::warnings)
endif()
