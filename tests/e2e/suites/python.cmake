# The Python package: its data frames, and its installation, in which the fifth lesson runs.
add_test(NAME Python.GivesTheProgramsResultsAsFrames COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/python_frames_test.py)
add_test(NAME Python.InstallsOfflineAndRunsTheFifthLesson
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/python_install_test.py)
set_tests_properties(Python.GivesTheProgramsResultsAsFrames Python.InstallsOfflineAndRunsTheFifthLesson PROPERTIES
  LABELS "e2e;apt-python" TIMEOUT 300 ENVIRONMENT "${lesson_environment}")
