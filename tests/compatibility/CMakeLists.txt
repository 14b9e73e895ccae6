# The two promises of docs/reference/compatibility.md. The tests compare the programs with the baselines in released/, so they need
# no git history. Never write a baseline again. For a release, add an archive of files that it stored, and extend
# stored-fields.txt with stored_fields.py. From 0.3 on, outputs.txt has the command of each result, and the drafts have a user's edits.
# 0.4.tar.xz is from shortly before the release, and 0.4-final.tar.xz from the released build.
# In 0.1.tar.xz, the database was assembled with the schema of 0.1, from a plan and a recorded game day.
chokepoint_tests_need(${all_programs})
chokepoint_script_test(Compatibility.ReleasedInterfacesRemain interface_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.StoredFieldsKeepTheirNumbers stored_fields_test.py)
chokepoint_script_test(Compatibility.StoredFilesOpen stored_files_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.DatabasesAndJournalsOpen stored_state_test.py SHARES_RUNS)
chokepoint_script_test(Compatibility.OldFilesAreUpgraded upgrade_test.py SHARES_RUNS
  IMPORTS ${PROJECT_SOURCE_DIR}/tests/e2e LABELS long further)
chokepoint_script_test(Compatibility.FilesOfVersion03Open release_0_3_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOfVersion04Open release_0_4_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOfReleasedVersion04Open release_0_4_final_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOfVersion05Open release_0_5_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOfVersion06Open release_0_6_test.py SHARES_RUNS LABELS long apt-python)
chokepoint_script_test(Compatibility.FilesOfVersion07Open release_0_7_test.py SHARES_RUNS LABELS long apt-python)
chokepoint_script_test(Compatibility.FilesOfVersion08Open release_0_8_test.py SHARES_RUNS LABELS long apt-python)
chokepoint_script_test(Compatibility.FilesOfVersion09Open release_0_9_test.py SHARES_RUNS LABELS long apt-python)
chokepoint_script_test(Compatibility.ReportOpensEachKindOfResult result_kinds_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.ChangedMeaningsGetAWarning changed_meanings_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.PublicKeysRemainAndArePrinted public_keys_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FindingsKeepTheirIds finding_ids_test.py SHARES_RUNS
  IMPORTS ${PROJECT_SOURCE_DIR}/tests/e2e LABELS long further)
chokepoint_script_test(Compatibility.ExitCodesRemain exit_codes_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOfVersion01Open release_0_1_test.py SHARES_RUNS LABELS long)
chokepoint_script_test(Compatibility.FilesOpenUnderAnyName file_names_test.py SHARES_RUNS LABELS long)
