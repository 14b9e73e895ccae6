chokepoint_tests(baseline/tests LINKS chokepoint::gameday LABELS unit
  FILES baseline/copies_test baseline/off_path_test baseline/rise_test)
