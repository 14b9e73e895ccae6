chokepoint_tests(tests FILES instant_test LINKS chokepoint::scenarios LABELS unit)
