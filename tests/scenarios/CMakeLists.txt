chokepoint_test_program(chokepoint::scenarios chokepoint::import fmt::fmt nlohmann_json::nlohmann_json)
chokepoint_test_options(* LABELS unit)
chokepoint_test_options(loader/limits_test.cpp LABELS slow)
chokepoint_test_options(
  ImportMutations.AreImportedOrRefused
  LargeScenario.OfAHundredThousandLinesLoads
  LABELS long)
add_subdirectory(fuzz)

# The JSON Schema, checked by a validator that is not ours, against every scenario that we ship.
file(GLOB_RECURSE shipped CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/library/*.yaml)
chokepoint_script_test(JsonSchema.TakesWhatWeShipAndRefusesMistakes loader/json_schema_check.py
  ${PROJECT_SOURCE_DIR}/scenarios/schema/scenario.schema.json ${shipped} LABELS unit)
