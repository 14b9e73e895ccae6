# The scripts behind ./dev.
chokepoint_script_test(Dev.ChoosesTestsAndSaysWhatItSkipped run_tests_test.py LABELS root)
chokepoint_script_test(Dev.LintsNewFilesOnly lint_test.py LABELS long apt-lint)
chokepoint_script_test(Dev.InstallsWithoutEnablingServices install_test.py LABELS system PROCESSORS 1)
