chokepoint_test_program(chokepoint::bloat chokepoint::discovery chokepoint_cli_testing)
chokepoint_test_options(* LABELS unit)
