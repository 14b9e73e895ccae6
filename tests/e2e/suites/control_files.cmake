# Real thefts, and the files of bridges and multisigs.
add_test(NAME Thefts.AreFoundInRealDesignsAndImportedFiles COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/control_files_test.py)
set_tests_properties(Thefts.AreFoundInRealDesignsAndImportedFiles PROPERTIES LABELS e2e TIMEOUT 180 ENVIRONMENT "${lesson_environment}")
