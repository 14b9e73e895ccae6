# Declares tests. Each folder directly below tests/ has one CMakeLists.txt, and at most one GoogleTest program.
#
# These options apply to both kinds of tests:
#   LABELS ...      see below
#   PROCESSORS N    of ctest's eight jobs: 3 for a test that keeps a core busy (default), 2 for one that waits half of
#                   its time, and 1 for one that does little else
#   TIMEOUT S       only ends a test that hangs
#   COST N          tests with a higher cost begin earlier
#   RESOURCE_LOCK R tests with the same lock run in turn
#   ALONE           for a timing-sensitive test: it runs serially, and gets the label `long`
#
# These labels tell ./dev how to run a test. One without the first two belongs to the quick tier, ./dev test.
#   system    needs root or servers; ./dev test-system runs it
#   long      needs over about 3 s of processor time, a browser, Jupyter or a linter; ./dev test-long runs it
#   draws     checks a law on many designs, and only computes, so CI runs it while other tests wait; implies `long`
#   extended  further draws of such a law, or large designs, which CI leaves out; implies `long`
#   further   has further draws or designs, which it runs only as the extended test NAME.Further; see tests/further.h
#   root      checks more as root, so ./dev test-system runs it too. A C++ test that calls geteuid gets it by itself.
#   may-skip  can lack a privilege, so ./dev test-system runs it, unless it has passed in this build without root. The
#             tests of a C++ file with GTEST_SKIP get it by themselves.
#   apt-NAME  needs the packages of packages/apt/NAME.txt
# Each test also has its folder as a label, such as tests/sim/laws.

# Debian's Python has the modules of packages/apt, whatever `python3` is on the PATH.
find_program(SYSTEM_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
set(test_tools ${PROJECT_SOURCE_DIR}/tools/test)
set(test_values PROCESSORS TIMEOUT COST RESOURCE_LOCK)
set(test_defaults PROCESSORS 3 TIMEOUT 900)

# Sets `labels` and `properties` for ctest from the options above, and `others` to the arguments before them.
function(parse_test_options)
  cmake_parse_arguments(ARG ALONE "${test_values}" LABELS ${ARGN})
  set(labels ${ARG_LABELS})
  if(draws IN_LIST labels OR extended IN_LIST labels)
    list(APPEND labels long)
    set(ARG_TIMEOUT 5400)  # they may get only idle time
  endif()
  if(ARG_TIMEOUT AND CHOKEPOINT_SANITIZE)
    math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 10")
  endif()
  set(properties)
  foreach(name IN LISTS test_values)
    if(ARG_${name})
      list(APPEND properties ${name} ${ARG_${name}})
    endif()
  endforeach()
  if(ARG_ALONE)
    list(APPEND properties RUN_SERIAL TRUE)
    list(APPEND labels long)
  endif()
  set(others ${ARG_UNPARSED_ARGUMENTS})
  return(PROPAGATE labels properties others)
endfunction()

# What a test NAME.Further adds to the labels and properties of NAME.
block(PROPAGATE further_labels further_properties)
  parse_test_options(LABELS extended)
  set(further_labels ${labels})
  set(further_properties ${properties})
endblock()
set(further_environment CHOKEPOINT_FURTHER=1)

# chokepoint_test_program(LIBRARY...): builds FOLDER_tests from each *_test.cpp in and below the calling folder.
# Each TEST becomes one ctest, and so one process.
function(chokepoint_test_program)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
  set(target ${folder}_tests)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *_test.cpp)
  add_executable(${target} ${sources})
  target_link_libraries(${target} PRIVATE ${ARGN} chokepoint_test_paths GTest::gmock_main chokepoint::warnings)
  chokepoint_test_headers(${target})

  set(stem ${CMAKE_CURRENT_BINARY_DIR}/${target})
  file(GENERATE OUTPUT ${stem}.rules CONTENT "$<TARGET_PROPERTY:${target},TEST_RULES>")
  list(TRANSFORM further_labels PREPEND "LABELS " OUTPUT_VARIABLE labels)
  string(JOIN " " further ${labels} ${further_properties} ENVIRONMENT ${further_environment})
  add_custom_command(
    OUTPUT ${stem}.cmake
    COMMAND ${SYSTEM_PYTHON} ${test_tools}/discover.py ${PROJECT_SOURCE_DIR} $<TARGET_FILE:${target}> ${stem}.rules ${stem}.cmake
            --further ${further}
    DEPENDS ${target} ${stem}.rules ${test_tools}/discover.py
    COMMENT "Listing the tests of ${target}"
    VERBATIM)
  add_custom_target(${target}_list ALL DEPENDS ${stem}.cmake)
  file(CONFIGURE OUTPUT ${stem}_if_built.cmake @ONLY CONTENT [[
    include("@stem@.cmake" OPTIONAL RESULT_VARIABLE is_built)
    if(NOT is_built)
      add_test(@target@_NOT_BUILT false)
    endif()
  ]])
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${stem}_if_built.cmake)
  chokepoint_test_options(* ${test_defaults})
endfunction()

# chokepoint_test_options(PATTERN... OPTIONS): sets options of tests in the calling folder's program. A pattern matches
# names or files, such as `Laws.*` or `search/*`, and must match a test. Labels add up; otherwise the last call wins.
function(chokepoint_test_options)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
  parse_test_options(${ARGN})
  list(TRANSFORM labels PREPEND "LABELS ")
  string(JOIN " " text ${properties} ${labels})
  foreach(pattern IN LISTS others)
    set_property(TARGET ${folder}_tests APPEND_STRING PROPERTY TEST_RULES "${pattern} ${text}\n")
  endforeach()
endfunction()

# chokepoint_script_test(NAME FILE [ARGUMENT...] [SHARES_RUNS] [OWN_PIDS] [IMPORTS PATH] OPTIONS): a script for Python or Node.js.
# Its environment names the program in CHOKEPOINT, and the folder of all programs in CHOKEPOINT_BIN. Exit code 77
# skips it. It has the label `e2e`, unless it has `unit`.
#
# With SHARES_RUNS, it uses the cache of runs, as users do. That is wrong if it compares two searches of one design, or
# needs root. OWN_PIDS gives it a PID namespace, which ends all its processes with it. IMPORTS is its PYTHONPATH.
function(chokepoint_script_test name file)
  cmake_parse_arguments(ARG "SHARES_RUNS;OWN_PIDS" IMPORTS "" ${ARGN})
  parse_test_options(${test_defaults} ${ARG_UNPARSED_ARGUMENTS})
  cmake_path(ABSOLUTE_PATH file NORMALIZE)
  set(interpreter ${SYSTEM_PYTHON})
  if(file MATCHES "\\.mjs$")
    set(interpreter ${NODE} --test)
  endif()
  if(ARG_OWN_PIDS)
    list(PREPEND interpreter unshare --pid --fork --kill-child --mount-proc)
  endif()

  cmake_path(GET file PARENT_PATH folder)
  cmake_path(IS_PREFIX CMAKE_CURRENT_SOURCE_DIR ${folder} is_below)
  if(NOT is_below)
    set(folder ${CMAKE_CURRENT_SOURCE_DIR})
  endif()
  cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
  list(APPEND labels ${folder})
  if(NOT unit IN_LIST labels)
    list(APPEND labels e2e)
  endif()
  set(environment CHOKEPOINT=$<TARGET_FILE:chokepoint> CHOKEPOINT_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
                  PYTHONDONTWRITEBYTECODE=1 PYTHONNOUSERSITE=1)
  if(ARG_IMPORTS)
    list(APPEND environment PYTHONPATH=${ARG_IMPORTS})
  endif()
  if(ARG_SHARES_RUNS)
    list(APPEND properties ENVIRONMENT_MODIFICATION CHOKEPOINT_CACHE=unset:)
  endif()
  set(tests ${name})
  if(further IN_LIST labels)
    list(APPEND tests ${name}.Further)
  endif()
  foreach(test IN LISTS tests)
    if(NOT test STREQUAL name)
      list(APPEND labels ${further_labels})
      list(APPEND environment ${further_environment})
      list(APPEND properties ${further_properties})
    endif()
    add_test(NAME ${test} COMMAND ${test_tools}/timed.sh ${test} ${interpreter} ${file} ${others})
    set_tests_properties(${test} PROPERTIES LABELS "${labels}" ENVIRONMENT "${environment}" SKIP_RETURN_CODE 77 ${properties})
  endforeach()
endfunction()

# chokepoint_tests_need(TARGET...): the calling folder's tests start these programs, so ./dev test FOLDER builds them.
function(chokepoint_tests_need)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
  add_custom_target(${folder}_test_needs ALL)
  add_dependencies(${folder}_test_needs ${ARGN})
endfunction()

# chokepoint_test_headers(TARGET): the target reuses the precompiled headers of tests.
function(chokepoint_test_headers target)
  if(CHOKEPOINT_PRECOMPILED_HEADERS)
    target_link_libraries(${target} PRIVATE chokepoint::schema fmt::fmt GTest::gmock)
    target_precompile_headers(${target} REUSE_FROM chokepoint_test_headers)
  endif()
endfunction()

# chokepoint_optimized_first(PROGRAM): of each inline function, mold keeps the first copy, and tests are not optimized.
# So the simulator's libraries come before the program's own objects.
function(chokepoint_optimized_first program)
  foreach(layer IN ITEMS traffic statistics sim solvers judge scenarios schema)
    target_link_options(${program} PRIVATE $<TARGET_FILE:chokepoint_${layer}>)
    target_link_libraries(${program} PRIVATE chokepoint_${layer})
  endforeach()
endfunction()
