chokepoint_tests(tests LINKS chokepoint::analysis LABELS unit FILES points_test)

add_test(NAME Bands.MatchClosedForms
  COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/commands_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Bands.MatchClosedForms PROPERTIES LABELS e2e TIMEOUT 300 PROCESSORS 2
  ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/lab)
