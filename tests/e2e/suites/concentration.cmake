# How many systems the failure of each provider stops.
add_test(NAME Concentration.CountsWhatRunsShow COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/concentration_test.py)
set_tests_properties(Concentration.CountsWhatRunsShow PROPERTIES
  LABELS e2e TIMEOUT 300 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")
