chokepoint_tests(plan/tests LINKS chokepoint::gameday LABELS unit
  FILES plan/bands_test plan/make_plan_test plan/reduce_test plan/work_test)
chokepoint_tests(compare/tests FILES compare/compare_test compare/comparison_test compare/score_test
  LINKS chokepoint::gameday LABELS unit)
chokepoint_tests(calibrate/tests
  FILES calibrate/calibrate_test calibrate/parameter_test calibrate/search_test
  LINKS chokepoint::gameday LABELS unit)
