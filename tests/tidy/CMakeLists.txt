chokepoint_script_test(Tidy.TheTreeKeepsItsRules tidy.py ${PROJECT_SOURCE_DIR} LABELS unit long)
chokepoint_script_test(Tidy.NoticesWhatBreaksARule tidy_test.py LABELS unit)
