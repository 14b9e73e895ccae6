# chokepoint_install(PACKAGE ... PROGRAMS ... PAGES ... UNITS ...): what belongs to a Debian package: programs,
# manual pages made from what some of them answer to --help-all, and units of systemd (FILE.in, with the folders
# of this installation).
include(GNUInstallDirs)
find_program(HELP2MAN help2man)
if(NOT HELP2MAN)
  message(STATUS "Without help2man, the programs have no manual pages")
endif()
set(notices_file ${PROJECT_BINARY_DIR}/THIRD-PARTY-NOTICES.txt)

# The package's programs bring the compiler's runtime libraries with them, because those of Debian are older. Linking
# them statically would put a second libstdc++ beside the one that SimGrid and spdlog load.
function(bundle_runtime package)
  set(folder ${PROJECT_BINARY_DIR}/lib/${package})
  file(MAKE_DIRECTORY ${folder})
  foreach(name IN ITEMS libstdc++.so.6 libgcc_s.so.1)
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${name} OUTPUT_VARIABLE library
                    OUTPUT_STRIP_TRAILING_WHITESPACE)
    if(${library} IS_NEWER_THAN ${folder}/${name})
      execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${folder}/${name} ${library} COMMAND_ERROR_IS_FATAL ANY)
    endif()
  endforeach()
  install(DIRECTORY ${folder} DESTINATION lib COMPONENT ${package})
  foreach(program IN LISTS ARGN)
    get_target_property(options ${program} LINK_OPTIONS)
    if(NOT options MATCHES "-static")
      set_target_properties(${program} PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH $ORIGIN/../lib/${package})
    endif()
  endforeach()
endfunction()

function(chokepoint_install)
  cmake_parse_arguments(ARG "" "PACKAGE" "PROGRAMS;PAGES;UNITS" ${ARGN})
  install(TARGETS ${ARG_PROGRAMS} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT ${ARG_PACKAGE})
  bundle_runtime(${ARG_PACKAGE} ${ARG_PROGRAMS})
  set_property(GLOBAL APPEND PROPERTY CHOKEPOINT_INSTALLED_PROGRAMS ${ARG_PROGRAMS})
  if(ARG_PACKAGE STREQUAL chokepoint)
    set(section 1)
  else()
    set(section 8)  # for those who run a system
  endif()
  if(NOT HELP2MAN)
    set(ARG_PAGES)
  endif()
  set(pages)
  foreach(program IN LISTS ARG_PAGES)
    set(page ${CMAKE_BINARY_DIR}/man/${program}.${section})
    add_custom_command(
      OUTPUT ${page}
      COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/man
      COMMAND ${HELP2MAN} --section=${section} --no-info --help-option=--help-all --output=${page}
              --name=$<TARGET_PROPERTY:${program},CHOKEPOINT_IN_SHORT>
              --manual=Chokepoint $<TARGET_FILE:${program}>
      DEPENDS ${program}
      COMMENT "Writing the manual page of ${program}"
      VERBATIM)
    list(APPEND pages ${page})
  endforeach()
  if(pages)
    list(GET ARG_PAGES 0 first)
    add_custom_target(${first}-pages ALL DEPENDS ${pages})
    install(FILES ${pages} DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section} COMPONENT ${ARG_PACKAGE})
  endif()
  foreach(unit IN LISTS ARG_UNITS)
    # Written while installing, because `cmake --install --prefix` can choose another prefix.
    cmake_path(GET unit FILENAME name)
    string(CONFIGURE [[
      get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}/" ABSOLUTE)
      get_filename_component(CMAKE_INSTALL_FULL_BINDIR "@CMAKE_INSTALL_BINDIR@" ABSOLUTE BASE_DIR "${prefix}")
      set(unit "${prefix}/lib/systemd/system/@name@")
      configure_file("@CMAKE_CURRENT_SOURCE_DIR@/@unit@.in" "$ENV{DESTDIR}${unit}" NO_SOURCE_PERMISSIONS @ONLY)
      list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${unit}")
    ]] code @ONLY)
    install(CODE "${code}" COMPONENT ${ARG_PACKAGE})
  endforeach()
  install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${ARG_PACKAGE}
          RENAME copyright COMPONENT ${ARG_PACKAGE})
  install(FILES ${notices_file} DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${ARG_PACKAGE} COMPONENT ${ARG_PACKAGE})
endfunction()
