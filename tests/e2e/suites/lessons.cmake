# The lessons, and the Python package with its data frames.
set(with_pandas SHARES_RUNS LABELS long apt-python)
chokepoint_script_test(Lessons.HaveAModuleThatWorks notebooks_test.py ${with_pandas})
chokepoint_script_test(Python.GivesTheProgramsResultsAsFrames python_frames_test.py ${with_pandas})
chokepoint_script_test(Python.TakesWhatNotebookUsersHave python_inputs_test.py ${with_pandas})
chokepoint_script_test(Python.InstallsOfflineAndRunsTheFifthLesson python_install_test.py ${with_pandas})

file(GLOB lessons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/notebooks/*.ipynb)
list(FILTER lessons EXCLUDE REGEX "/market\\.ipynb$")  # the fifth
foreach(lesson IN LISTS lessons)
  cmake_path(GET lesson STEM name)
  chokepoint_script_test(Lessons.TellRightFromWrong.${name} lesson_test.py ${lesson} ${with_pandas})
endforeach()
