# Plans that follow the deployment, and the command that plays them.
add_test(NAME GameDayPlan.PredictsWhatItInjects
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/plan_prediction_test.py ${PROJECT_BINARY_DIR}/bin)
add_test(NAME GameDayRun.PlaysAndRevertsAfterSignals
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/gameday_run_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(GameDayPlan.PredictsWhatItInjects GameDayRun.PlaysAndRevertsAfterSignals PROPERTIES
  LABELS e2e TIMEOUT 300 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME GameDayRun.MeasuresTheHealthySystemFirst
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/baseline_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(GameDayRun.MeasuresTheHealthySystemFirst PROPERTIES
  LABELS "e2e;system" TIMEOUT 180 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME GameDayMeasure.LearnsAKnownShopAndLeavesNothingWhenKilled
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/measure_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(GameDayMeasure.LearnsAKnownShopAndLeavesNothingWhenKilled PROPERTIES
  LABELS "e2e;system;apt-staging" TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
