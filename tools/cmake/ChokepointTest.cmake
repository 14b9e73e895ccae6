# chokepoint_tests(NAME FILES one_test other_test ... LINKS ... LABELS ...): one program of the files
# given, each .cpp, and one ctest, and so one process, for each TEST in them. Paths are relative to
# the CMakeLists.txt that calls. Of the test presets' eight jobs a test takes three, as each
# that keeps a core busy does; those that wait for half of their time are PROCESSORS 2, and those that
# do little else are PROCESSORS 1.
# chokepoint_test(path/name_test ...): the same of one file.
#
# These labels tell ./dev how to run a test, also one of add_test:
#   system    needs root or servers; only ./dev test-system runs it
#   long      computes for about 15 s or more, such as a sweep over many seeds or scenarios; only ./dev test-long runs it
#   extended  too slow for CI; must pass before a release
#   root      checks more as root; ./dev test and ./dev test-system run it. Files that can skip a test get it by themselves.
#   apt-NAME  needs the packages of packages/apt/NAME.txt
include(GoogleTest)
function(chokepoint_test path)
  chokepoint_tests(${path} FILES ${path} ${ARGN})
endfunction()

function(chokepoint_tests name)
  cmake_parse_arguments(ARG "" "TIMEOUT;PROCESSORS" "FILES;LINKS;LABELS" ${ARGN})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 300)
  endif()
  if(NOT ARG_PROCESSORS)
    set(ARG_PROCESSORS 3)
  endif()
  if(CHOKEPOINT_SANITIZE)
    math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 10")
  endif()
  file(RELATIVE_PATH target ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR}/${name})
  string(REPLACE "/" "_" target ${target})
  list(TRANSFORM ARG_FILES APPEND .cpp)
  add_executable(${target} ${ARG_FILES})
  target_link_libraries(${target} PRIVATE ${ARG_LINKS} chokepoint_test_paths GTest::gmock_main chokepoint::warnings)
  if(CHOKEPOINT_PRECOMPILED_HEADERS)
    target_link_libraries(${target} PRIVATE chokepoint::schema fmt::fmt)
    target_precompile_headers(${target} REUSE_FROM chokepoint_test_headers)
  endif()
  # Discovery flattens a list, but ctest adds up repeated LABELS.
  list(TRANSFORM ARG_LABELS PREPEND "LABELS;")
  set(discovery DISCOVERY_TIMEOUT 30 PROPERTIES ${ARG_LABELS} TIMEOUT ${ARG_TIMEOUT} PROCESSORS ${ARG_PROCESSORS})
  privileged_tests(privileged ${ARG_FILES})
  if(privileged)
    gtest_discover_tests(${target} TEST_FILTER "${privileged}" ${discovery} LABELS root)
    gtest_discover_tests(${target} TEST_FILTER "-${privileged}" ${discovery})
  else()
    gtest_discover_tests(${target} ${discovery})
  endif()
endfunction()

# Sets `result` to a GoogleTest filter for the suites of those files that can skip a test or ask who runs them.
function(privileged_tests result)
  set(patterns)
  foreach(file IN LISTS ARGN)
    file(STRINGS ${file} depends_on_privileges REGEX "GTEST_SKIP|MountingTest|geteuid")
    if(depends_on_privileges)
      file(READ ${file} text)
      string(REGEX MATCHALL "\nTEST(_F|_P)?\\([A-Za-z0-9_]+" suites "${text}")
      list(TRANSFORM suites REPLACE ".*\\((.*)" "\\1.*:*/\\1.*")
      list(APPEND patterns ${suites})
    endif()
  endforeach()
  list(REMOVE_DUPLICATES patterns)
  list(JOIN patterns ":" filter)
  set(${result} "${filter}" PARENT_SCOPE)
endfunction()

# Sets a property of tests that the programs of the calling folder list only when they are built.
function(set_discovered_property property value)
  list(JOIN ARGN " " tests)
  set(script ${CMAKE_CURRENT_BINARY_DIR}/${property}.cmake)
  file(CONFIGURE OUTPUT ${script} CONTENT "set_tests_properties(${tests} PROPERTIES ${property} [[${value}]])\n")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${script})
endfunction()

# chokepoint_run_alone(Suite.Test ...): these tests of the calling folder bound a real delay, so no other test runs beside them.
function(chokepoint_run_alone)
  set_discovered_property(RUN_SERIAL TRUE ${ARGN})
endfunction()

# chokepoint_long([EXTENDED] Suite.Test ...): these tests of the calling folder get the label `long`, and maybe
# `extended`. A call names either all such tests of GoogleTest programs, or tests that add_test has added.
function(chokepoint_long)
  cmake_parse_arguments(ARG EXTENDED "" "" ${ARGN})
  set(tests ${ARG_UNPARSED_ARGUMENTS})
  set(labels long)
  if(ARG_EXTENDED)
    list(APPEND labels extended)
  endif()
  list(GET tests 0 first)
  if(TEST ${first})
    set_property(TEST ${tests} APPEND PROPERTY LABELS ${labels})
    set_tests_properties(${tests} PROPERTIES PROCESSORS 3)
  else()
    set_discovered_property(LABELS "${labels}" ${tests})
  endif()
endfunction()

# chokepoint_share_runs(TEST ...): these tests of add_test search the same designs many times, so they use the cache of
# runs, as users do. Not for a test that compares two searches of one design, or that needs root.
function(chokepoint_share_runs)
  set_tests_properties(${ARGN} PROPERTIES ENVIRONMENT_MODIFICATION CHOKEPOINT_CACHE=unset:)
endfunction()
