# Steps that change a setting, and fields that a verdict ignores.
add_test(NAME Settings.AreChangedByStepsOrNamedAsIgnored COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/settings_test.py)
set_tests_properties(Settings.AreChangedByStepsOrNamedAsIgnored PROPERTIES
  LABELS e2e TIMEOUT 300 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")
