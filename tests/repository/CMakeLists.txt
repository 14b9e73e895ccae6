chokepoint_tests(tests FILES patches_test LINKS chokepoint::repository chokepoint_cli_testing LABELS unit)
