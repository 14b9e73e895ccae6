find_package(nlohmann_json 3.11 REQUIRED)
chokepoint_tests(model/tests FILES model/names_test model/need_graph_test model/nearest_test
  model/pod_address_test model/products_test model/quantity_test model/range_test model/readable_test
  LINKS chokepoint::scenarios nlohmann_json::nlohmann_json LABELS unit)
chokepoint_tests(loader/tests LINKS chokepoint::scenarios LABELS unit
  FILES loader/digest_test loader/document_test loader/explain_test loader/json_schema_test loader/load_test
        loader/load_deployment_test loader/load_sweep_test loader/new_variant_test loader/overrides_test
        loader/first_guesses_test loader/read_message_test loader/remarks_test loader/starter_test
        loader/ranges_test loader/clients_test loader/trusted_file_test loader/types_test loader/variants_test yaml/tree_test)
chokepoint_tests(text/tests FILES text/yaml_editor_test text/yaml_test
  LINKS chokepoint::scenarios fmt::fmt nlohmann_json::nlohmann_json LABELS unit)
chokepoint_test(loader/limits_test LINKS chokepoint::scenarios fmt::fmt LABELS slow)
chokepoint_test(golden_test LINKS chokepoint::scenarios LABELS unit)
add_subdirectory(fuzz)

# The JSON Schema, checked by a validator that is not ours, against every scenario that we ship.
find_program(SYSTEM_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
file(GLOB_RECURSE shipped CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/library/*.yaml)
add_test(NAME JsonSchema.TakesWhatWeShipAndRefusesMistakes
  COMMAND ${SYSTEM_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/loader/json_schema_check.py
          ${PROJECT_SOURCE_DIR}/scenarios/schema/scenario.schema.json ${shipped})
set_tests_properties(JsonSchema.TakesWhatWeShipAndRefusesMistakes PROPERTIES LABELS unit PROCESSORS 3)
