# Renderings of records: text, CSV, JSON and pages. They know nothing of how a record came about.
file(GLOB render_sources CONFIGURE_DEPENDS render/*.cpp gameday/render/*.cpp)
add_library(chokepoint_render STATIC ${render_sources})
add_library(chokepoint::render ALIAS chokepoint_render)
target_include_directories(chokepoint_render PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint_render
  PUBLIC chokepoint::scenarios
  PRIVATE chokepoint::analysis chokepoint::gameday chokepoint::pages chokepoint::statistics chokepoint::upgrade
          fmt::fmt chokepoint::warnings)
chokepoint_quick(chokepoint_render LIGHT)
# It writes each sample of a record.
set_source_files_properties(render/json_text.cpp PROPERTIES
  COMPILE_OPTIONS -O2 SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

find_package(nlohmann_json 3.11 REQUIRED)
target_link_libraries(chokepoint_render PRIVATE nlohmann_json::nlohmann_json)
pkg_check_modules(HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)

# Commands; everything with a decision in it is in the layers below.
file(GLOB_RECURSE cli_sources CONFIGURE_DEPENDS *.cpp)
list(REMOVE_ITEM cli_sources ${render_sources} ${CMAKE_CURRENT_SOURCE_DIR}/main.cpp)
add_library(chokepoint_cli STATIC ${cli_sources})
add_library(chokepoint::cli ALIAS chokepoint_cli)
target_compile_definitions(chokepoint_cli PRIVATE CHOKEPOINT_VERSION="${PROJECT_VERSION}")
target_link_libraries(chokepoint_cli
  PUBLIC chokepoint::render chokepoint::repository chokepoint::controller chokepoint::discovery
  PRIVATE chokepoint::daemon chokepoint::services fmt::fmt spdlog::spdlog CLI11::CLI11 nlohmann_json::nlohmann_json
          PkgConfig::HTTPLIB chokepoint::upgrade chokepoint::kubernetes
          chokepoint::warnings)
chokepoint_quick(chokepoint_cli LIGHT)
# CLI11 is slow to compile, so the files that use it share one unit.
file(GLOB flag_sources CONFIGURE_DEPENDS commands/*_options.cpp gameday/commands/*_options.cpp)
set_source_files_properties(${flag_sources} app.cpp terminal/complete.cpp terminal/help.cpp PROPERTIES UNITY_GROUP flags)

add_executable(chokepoint main.cpp)
# Of each template, the linker keeps the first copy. So the libraries that every build optimizes come first.
target_link_libraries(chokepoint PRIVATE chokepoint::traffic chokepoint::sim chokepoint::solvers chokepoint::judge
  chokepoint::scenarios chokepoint::schema chokepoint::cli chokepoint::warnings)

set_target_properties(chokepoint PROPERTIES
  CHOKEPOINT_IN_SHORT "predicts outages and finds single points of failure")
chokepoint_install(PACKAGE chokepoint PROGRAMS chokepoint PAGES chokepoint)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/packages/chart DESTINATION ${CMAKE_INSTALL_DATADIR}/chokepoint COMPONENT chokepoint)
install(FILES completions/chokepoint.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
        RENAME chokepoint COMPONENT chokepoint)
install(FILES completions/_chokepoint DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions
        COMPONENT chokepoint)
install(FILES completions/chokepoint.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d
        COMPONENT chokepoint)
