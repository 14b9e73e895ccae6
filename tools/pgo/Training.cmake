# Profile-guided optimization of the traffic engine. An instrumented copy of the engine plays a few short runs, and the
# real one is compiled with their profile. The runs are deterministic, so each build gets the same profile.
set(profiles ${CMAKE_BINARY_DIR}/pgo/profiles)
# GCC names a profile after its object file, and those of the two engines are in different folders.
target_compile_options(chokepoint_traffic PRIVATE "SHELL:-dumpdir ${profiles}/")

add_library(chokepoint_traffic_instrumented STATIC)
foreach(property IN ITEMS SOURCES INCLUDE_DIRECTORIES LINK_LIBRARIES COMPILE_OPTIONS UNITY_BUILD_BATCH_SIZE)
  get_target_property(value chokepoint_traffic ${property})
  set_property(TARGET chokepoint_traffic_instrumented PROPERTY ${property} ${value})
endforeach()
target_compile_options(chokepoint_traffic_instrumented PRIVATE -fprofile-generate)

# The target chokepoint::sim would also link the real engine, which must wait for this program.
add_executable(pgo_training ${CMAKE_CURRENT_LIST_DIR}/training.cpp)
set_target_properties(pgo_training PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/pgo)
get_target_property(sim_libraries chokepoint_sim LINK_LIBRARIES)
target_link_libraries(pgo_training PRIVATE $<TARGET_FILE:chokepoint_sim> chokepoint_traffic_instrumented ${sim_libraries})
target_link_options(pgo_training PRIVATE -fprofile-generate)
add_dependencies(pgo_training chokepoint_sim)

set(training $<TARGET_FILE:pgo_training>)
set(delivery ${PROJECT_SOURCE_DIR}/lab/bench/designs/delivery.yaml)
set(shop ${PROJECT_SOURCE_DIR}/scenarios/library/examples/shop.yaml)
set(clinic ${PROJECT_SOURCE_DIR}/lab/bench/designs/clinic.yaml)
# GCC does not list the profile among the dependencies of an object, but it lists this empty header.
set(stamp ${CMAKE_BINARY_DIR}/pgo/trained.h)
# Each run adds to the profile. Changes are written as for --set.
add_custom_command(
  OUTPUT ${stamp}
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${profiles}
  COMMAND ${training} ${delivery} horizon=200s "faults={lost: {at: 20s, down: us/b}}"
  COMMAND ${training} ${shop} horizon=5min "faults={late: {at: 1min, slow: eu/zone-a, by: 1s}}"
  COMMAND ${training} ${clinic} --exact horizon=10min "faults={late: {at: 8min, slow: postgres, by: 500ms}}"
  COMMAND ${CMAKE_COMMAND} -E touch ${stamp}
  DEPENDS pgo_training ${delivery} ${shop} ${clinic}
  COMMENT "Training the profile"
  VERBATIM)
add_custom_target(pgo_profile DEPENDS ${stamp})
add_dependencies(chokepoint_traffic pgo_profile)
target_compile_options(chokepoint_traffic PRIVATE -fprofile-use -fprofile-partial-training "SHELL:-include ${stamp}")
