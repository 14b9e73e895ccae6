chokepoint_tests(tests FILES drawn_structures_test fewest_variables_test thefts_test LINKS chokepoint::analysis LABELS sim TIMEOUT 200)
