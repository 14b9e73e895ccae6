chokepoint_test_program(chokepoint::scenarios chokepoint_cli_testing)
chokepoint_test_options(* LABELS unit)
