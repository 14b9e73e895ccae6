chokepoint_test(processes_test LINKS chokepoint::discovery chokepoint_cli_testing LABELS unit)
