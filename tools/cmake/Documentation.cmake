# Installs the guides, lessons and scenarios, and writes the notices of third-party code.
add_custom_command(
  OUTPUT ${notices_file}
  COMMAND ${CMAKE_COMMAND} -DPACKAGES=${PROJECT_SOURCE_DIR}/packages -DPAGES=${pages_notices} -DOUTPUT=${notices_file}
          -P ${CMAKE_CURRENT_LIST_DIR}/write_notices.cmake
  DEPENDS ${CMAKE_CURRENT_LIST_DIR}/write_notices.cmake ${pages_notices}
          packages/notices/compiled-in.txt packages/notices/source-code.txt packages/notices/unicode.txt
  COMMENT "Writing the third-party notices"
  VERBATIM)
add_custom_target(chokepoint_notices ALL DEPENDS ${notices_file})
add_dependencies(chokepoint_notices chokepoint_pages)

# The layout is that of the source tree, so that links between guides work, and lessons find their scenarios.
set(documentation ${CMAKE_INSTALL_DATADIR}/doc/chokepoint)
install(FILES README.md CHANGELOG.md CONTRIBUTING.md LICENSE pyproject.toml DESTINATION ${documentation} COMPONENT chokepoint)
install(DIRECTORY docs notebooks DESTINATION ${documentation} COMPONENT chokepoint
        REGEX "/(__pycache__|\\.ipynb_checkpoints)$" EXCLUDE)
install(DIRECTORY scenarios/cloud scenarios/deployments scenarios/recipes scenarios/sweeps scenarios/schema
        DESTINATION ${documentation}/scenarios COMPONENT chokepoint)
foreach(folder IN ITEMS agents analysis base cli controller gameday import infra lab lab/staging lab/validation packages
                        pages repository scenarios sim tests tools)
  install(FILES ${folder}/README.md DESTINATION ${documentation}/${folder} COMPONENT chokepoint)
endforeach()
foreach(path IN ITEMS agents/proxy/http.h packages/apt/build.txt packages/python/wheel_backend.py scenarios/types.yaml
                      lab/validation/results.csv lab/validation/misses.csv)
  cmake_path(GET path PARENT_PATH folder)
  install(FILES ${path} DESTINATION ${documentation}/${folder} COMPONENT chokepoint)
endforeach()
install(DIRECTORY scenarios/library/ DESTINATION ${documentation}/examples COMPONENT chokepoint)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/links)
file(CREATE_LINK ../examples ${PROJECT_BINARY_DIR}/links/library SYMBOLIC)
install(FILES ${PROJECT_BINARY_DIR}/links/library DESTINATION ${documentation}/scenarios COMPONENT chokepoint)
