# Errors, time and files. Knows nothing of scenarios.
find_package(nlohmann_json 3.11 REQUIRED)
find_package(Boost 1.74 REQUIRED)
file(GLOB base_sources CONFIGURE_DEPENDS *.cpp)
add_library(chokepoint_base STATIC ${base_sources})
add_library(chokepoint::base ALIAS chokepoint_base)
target_include_directories(chokepoint_base PUBLIC ${PROJECT_SOURCE_DIR})
target_include_directories(chokepoint_base SYSTEM PUBLIC ${Boost_INCLUDE_DIRS})
target_link_libraries(chokepoint_base PRIVATE fmt::fmt nlohmann_json::nlohmann_json chokepoint::warnings)
if(CHOKEPOINT_QUICK)
  target_compile_options(chokepoint_base PRIVATE -O1)  # it escapes each byte of the output
endif()

# Logging of the daemons.
chokepoint_layer(daemon LIGHT PRIVATE chokepoint::base fmt::fmt spdlog::spdlog nlohmann_json::nlohmann_json FOLDERS daemon)
