# Confidence intervals and the like, of any numbers.
find_package(Boost 1.74 REQUIRED)
chokepoint_layer(statistics HOT
  PUBLIC chokepoint::scenarios PRIVATE Boost::headers FOLDERS statistics)

# Random streams and the traffic engine know nothing of SimGrid and can be used, tested and timed alone.
chokepoint_layer(traffic HOT
  PUBLIC chokepoint::scenarios chokepoint::statistics PRIVATE fmt::fmt FOLDERS random traffic)
# In a unity build it is one unit, so that calls between its files are inlined.
set_target_properties(chokepoint_traffic PROPERTIES UNITY_BUILD_BATCH_SIZE 64)

# Runs a scenario on SimGrid, in virtual time. SimGrid stays private: no layer above sees it.
file(GLOB_RECURSE sim_sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sim_sources EXCLUDE REGEX "/sim/(random/|statistics/|traffic/)")
add_library(chokepoint_sim STATIC ${sim_sources})
add_library(chokepoint::sim ALIAS chokepoint_sim)
target_include_directories(chokepoint_sim PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint_sim
  PUBLIC chokepoint::scenarios
  PRIVATE chokepoint::statistics PkgConfig::SIMGRID fmt::fmt chokepoint::warnings
  INTERFACE $<LINK_ONLY:chokepoint::traffic>)  # so the training of a profile can link another engine
chokepoint_quick(chokepoint_sim BUSY)
target_link_options(chokepoint_sim INTERFACE LINKER:-z,now)  # or each forked run looks up the same symbols again

if(CHOKEPOINT_PGO)
  include(${PROJECT_SOURCE_DIR}/tools/pgo/Training.cmake)
endif()
