# Starts the command line in the portable archive (packages/archive.py).
if(CHOKEPOINT_HAS_STATIC_LIBC AND NOT CHOKEPOINT_SANITIZE)
  add_executable(chokepoint-launcher packages/launcher.cpp)
  target_link_options(chokepoint-launcher PRIVATE -static)
  target_link_libraries(chokepoint-launcher PRIVATE chokepoint::warnings)
endif()

# The Debian packages that `./dev package` makes: the command line, the controller and the agent. chokepoint_install
# says what is in each.
set(CPACK_GENERATOR DEB)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL chokepoint)
if(NOT CHOKEPOINT_CLI_ONLY)
  list(APPEND CPACK_COMPONENTS_ALL chokepoint-agent chokepoint-controller)
endif()
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "The developers of Chokepoint")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_COMPRESSION_TYPE gzip)
set(CPACK_CHOKEPOINT_BUILD ${PROJECT_BINARY_DIR})  # for finish_debian.cmake

set(CPACK_DEBIAN_CHOKEPOINT_PACKAGE_NAME chokepoint)
set(CPACK_DEBIAN_CHOKEPOINT_DESCRIPTION
    "The command line: simulates a system that one YAML file describes, and finds the failures that take it down.")
foreach(package IN ITEMS agent controller)
  string(TOUPPER ${package} name)
  set(CPACK_DEBIAN_CHOKEPOINT-${name}_PACKAGE_NAME chokepoint-${package})
  set(scripts ${PROJECT_BINARY_DIR}/debian/${package})
  foreach(script IN ITEMS postinst prerm)
    configure_file(${PROJECT_SOURCE_DIR}/packages/debian/${script}.in ${scripts}/${script} @ONLY)
  endforeach()
  set(CPACK_DEBIAN_CHOKEPOINT-${name}_PACKAGE_CONTROL_EXTRA
      ${scripts}/postinst ${scripts}/prerm ${PROJECT_SOURCE_DIR}/packages/debian/${package}/postrm)
endforeach()
set(CPACK_DEBIAN_CHOKEPOINT-AGENT_PACKAGE_DEPENDS nftables)
set(CPACK_DEBIAN_CHOKEPOINT-AGENT_DESCRIPTION
    "The agent: injects faults on a host of a staging system and reverts them.
 The service starts when /etc/chokepoint/agent.yaml exists. That file lists all that the agent may change.")
set(CPACK_DEBIAN_CHOKEPOINT-CONTROLLER_DESCRIPTION
    "The controller: runs game days with the agents of a staging system.
 The service starts when /etc/chokepoint/controller.yaml exists.")
include(CPack)
