chokepoint_test_program(chokepoint::repository chokepoint_cli_testing)
chokepoint_test_options(* LABELS unit)
