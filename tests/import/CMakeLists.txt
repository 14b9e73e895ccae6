chokepoint_test_program(chokepoint::import)
chokepoint_test_options(* LABELS unit)
chokepoint_test_options(
  ImportAgain.KeepsAnyEdit
  TerraformLimits.RefuseEndlessFiles
  TerraformLimits.RefuseHugeValuesAndCycles
  LABELS long)
add_subdirectory(terraform)

add_executable(print_yaml print_yaml.cpp)
target_link_libraries(print_yaml PRIVATE chokepoint::import chokepoint::warnings)
chokepoint_test_headers(print_yaml)
chokepoint_script_test(ReadYaml.GivesTheTreeOfPyYaml yaml_comparison_test.py $<TARGET_FILE:print_yaml> LABELS unit)
