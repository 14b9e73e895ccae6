# The pages, in Node.js and in Debian's Chromium.
find_program(NODE NAMES node nodejs)
if(NOT NODE)
  return()
endif()
file(GLOB pages_tests CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.test.mjs)
foreach(file IN LISTS pages_tests)
  string(REPLACE ".test.mjs" "" name ${file})
  add_test(NAME Pages.${name} COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  set_tests_properties(Pages.${name} PROPERTIES
    ENVIRONMENT CHOKEPOINT=$<TARGET_FILE:chokepoint>
    LABELS e2e TIMEOUT 600 PROCESSORS 3)
  file(STRINGS ${file} uses_browser REGEX "browser\\.mjs|chromium")
  if(uses_browser)
    set_property(TEST Pages.${name} APPEND PROPERTY LABELS apt-browser)
  endif()
endforeach()
set_property(TEST Pages.site APPEND PROPERTY LABELS apt-python apt-site)
chokepoint_long(Pages.report)
