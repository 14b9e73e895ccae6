# The pages, built with Node.js and carried by the programs.
find_program(NODE NAMES node nodejs)
find_program(NPM npm)

add_library(chokepoint_pages STATIC files.cpp)
add_library(chokepoint::pages ALIAS chokepoint_pages)
target_link_libraries(chokepoint_pages PUBLIC chokepoint::scenarios PRIVATE chokepoint::warnings)

if(NOT NODE OR NOT NPM)
  message(STATUS "Without Node.js and npm, the programs have no pages")
  target_compile_definitions(chokepoint_pages PRIVATE CHOKEPOINT_WITHOUT_PAGES)
  return()
endif()

set(installed ${CMAKE_CURRENT_SOURCE_DIR}/node_modules/.package-lock.json)
add_custom_command(
  OUTPUT ${installed}
  COMMAND ${NPM} ci --no-audit --no-fund --loglevel=error
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS package.json package-lock.json
  COMMENT "Installing the packages of the pages"
  VERBATIM)

file(GLOB protos CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/schema/chokepoint/v1/*.proto)
set(types ${CMAKE_CURRENT_SOURCE_DIR}/generated/schema.ts ${CMAKE_CURRENT_SOURCE_DIR}/generated/numbers.ts)
add_custom_command(
  OUTPUT ${types}
  COMMAND ${NODE} generate.mjs $<TARGET_FILE:protobuf::protoc>
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS ${installed} ${protos} generate.mjs
  COMMENT "Generating the types of the pages"
  VERBATIM)

# Only these folders, because the build itself fills node_modules and generated, and CMake would run again.
set(folders live map records register report site studio text view)
list(TRANSFORM folders APPEND /* OUTPUT_VARIABLE patterns)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
list(APPEND sources build.mjs notices.mjs tsconfig.json)
set(built ${CMAKE_CURRENT_BINARY_DIR}/built)
set(files report.html studio.html studio.js studio.css live.html live.js live.css)
list(TRANSFORM files PREPEND ${built}/ OUTPUT_VARIABLE outputs)
add_custom_command(
  OUTPUT ${outputs} ${built}/notices.txt
  COMMAND ${NODE} build.mjs ${built}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
  DEPENDS ${installed} ${types} ${sources}
  COMMENT "Building the pages"
  VERBATIM)
set(pages_notices ${built}/notices.txt PARENT_SCOPE)
foreach(file IN LISTS files)
  string(REPLACE "." "_" function ${file})
  embed(chokepoint_pages ${built}/${file} ${function})
endforeach()
