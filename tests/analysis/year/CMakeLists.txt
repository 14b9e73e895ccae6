chokepoint_tests(tests LINKS chokepoint::analysis LABELS sim TIMEOUT 180 FILES windows_test year_test)
