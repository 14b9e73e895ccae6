# The scripts behind ./dev.
add_test(NAME Dev.ChoosesTestsAndSaysWhatItSkipped COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run_tests_test.py)
set_tests_properties(Dev.ChoosesTestsAndSaysWhatItSkipped PROPERTIES LABELS "e2e;root" TIMEOUT 180)

add_test(NAME Dev.LintsNewFilesOnly COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(Dev.LintsNewFilesOnly PROPERTIES LABELS "e2e;apt-lint" TIMEOUT 300 PROCESSORS 3)

add_test(NAME Dev.InstallsWithoutEnablingServices COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/install_test.py)
set_tests_properties(Dev.InstallsWithoutEnablingServices PROPERTIES LABELS "e2e;system" TIMEOUT 300 SKIP_RETURN_CODE 77)
