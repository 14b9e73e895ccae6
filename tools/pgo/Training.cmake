# Profile-guided optimization of the traffic engine. An instrumented copy of the engine plays a few short runs, and the
# real one is compiled with their profile. The runs are deterministic, so each build gets the same profile.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  message(FATAL_ERROR "CHOKEPOINT_PGO needs Clang. Turn it off, or set CMAKE_CXX_COMPILER.")
endif()
string(REGEX MATCH "^[0-9]+" clang_version ${CMAKE_CXX_COMPILER_VERSION})
find_program(LLVM_PROFDATA NAMES llvm-profdata-${clang_version} llvm-profdata)
if(NOT LLVM_PROFDATA)
  message(FATAL_ERROR "CHOKEPOINT_PGO needs llvm-profdata. Install the packages of packages/apt/release.txt, or turn it off.")
endif()

# A profile names local functions after their file, and the unity files of the two engines are in different folders.
set(same_names "SHELL:-mllvm -static-func-full-module-prefix=false")

add_library(chokepoint_traffic_instrumented STATIC)
foreach(property IN ITEMS SOURCES INCLUDE_DIRECTORIES LINK_LIBRARIES COMPILE_OPTIONS UNITY_BUILD_BATCH_SIZE)
  get_target_property(value chokepoint_traffic ${property})
  set_property(TARGET chokepoint_traffic_instrumented PROPERTY ${property} ${value})
endforeach()
target_compile_options(chokepoint_traffic_instrumented PRIVATE -fprofile-generate ${same_names})

# The target chokepoint::sim would also link the real engine, which must wait for this program.
add_executable(pgo_training ${CMAKE_CURRENT_LIST_DIR}/training.cpp)
set_target_properties(pgo_training PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/pgo)
get_target_property(sim_libraries chokepoint_sim LINK_LIBRARIES)
target_link_libraries(pgo_training PRIVATE $<TARGET_FILE:chokepoint_sim> chokepoint_traffic_instrumented ${sim_libraries})
target_link_options(pgo_training PRIVATE -fprofile-generate)
add_dependencies(pgo_training chokepoint_sim)

# training_run(NAME FILE [--exact] CHANGE...): changes are written as for --set.
function(training_run name file)
  set(output ${CMAKE_BINARY_DIR}/pgo/${name}.profraw)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} -E env LLVM_PROFILE_FILE=${output} $<TARGET_FILE:pgo_training> ${PROJECT_SOURCE_DIR}/${file} ${ARGN}
    DEPENDS pgo_training ${PROJECT_SOURCE_DIR}/${file}
    COMMENT "Training the profile: ${name}"
    VERBATIM)
  set(raw_profiles ${raw_profiles} ${output} PARENT_SCOPE)
endfunction()

set(raw_profiles)
training_run(collapse lab/bench/designs/delivery.yaml horizon=200s "faults={lost: {at: 20s, down: us/b}}")
training_run(slow-zone scenarios/library/examples/shop.yaml horizon=5min
             "faults={late: {at: 1min, slow: eu/zone-a, by: 1s}}")
training_run(exact lab/bench/designs/clinic.yaml --exact horizon=10min
             "faults={late: {at: 8min, slow: postgres, by: 500ms}}")

set(profile ${CMAKE_BINARY_DIR}/pgo/traffic.profdata)
# Clang does not list the profile among the dependencies of an object, but it lists this empty header.
set(stamp ${CMAKE_BINARY_DIR}/pgo/trained.h)
add_custom_command(
  OUTPUT ${profile} ${stamp}
  COMMAND ${LLVM_PROFDATA} merge -o ${profile} ${raw_profiles}
  COMMAND ${CMAKE_COMMAND} -E touch ${stamp}
  DEPENDS ${raw_profiles}
  VERBATIM)
add_custom_target(pgo_profile DEPENDS ${profile})
add_dependencies(chokepoint_traffic pgo_profile)
target_compile_options(chokepoint_traffic PRIVATE -fprofile-use=${profile} ${same_names} "SHELL:-Xclang -include -Xclang ${stamp}")
