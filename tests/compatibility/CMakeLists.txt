# The two promises of docs/compatibility.md. The tests compare the programs with the baselines in released/, so they need
# no git history. Never write a baseline again. For a release, add the output of interface.py and an archive of files
# that the release stored. From 0.3 on, outputs.txt has the command of each result, and the drafts have a user's edits.
# 0.4.tar.xz is from shortly before the release, and 0.4-final.tar.xz from the released build.
# In 0.1.tar.xz, the database was assembled with the schema of 0.1, from a plan and a recorded game day.
function(compatibility_test name script)
  add_test(NAME Compatibility.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py)
  set_tests_properties(Compatibility.${name} PROPERTIES
    LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT_BIN=${PROJECT_BINARY_DIR}/bin;PYTHONDONTWRITEBYTECODE=1")
  chokepoint_share_runs(Compatibility.${name})
endfunction()

compatibility_test(ReleasedInterfacesRemain interface_test)
compatibility_test(StoredFilesOpen stored_files_test)
compatibility_test(DatabasesAndJournalsOpen stored_state_test)
compatibility_test(OldFilesAreUpgraded upgrade_test)
compatibility_test(FilesOfVersion03Open release_0_3_test)
compatibility_test(FilesOfVersion04Open release_0_4_test)
compatibility_test(FilesOfReleasedVersion04Open release_0_4_final_test)
compatibility_test(FilesOfVersion05Open release_0_5_test)
compatibility_test(FindingsKeepTheirIds finding_ids_test)
compatibility_test(ExitCodesRemain exit_codes_test)
compatibility_test(ScriptsForVersion01Work scripts_0_1_test)
compatibility_test(FilesOpenUnderAnyName file_names_test)
set_property(TEST Compatibility.ReleasedInterfacesRemain Compatibility.ScriptsForVersion01Work APPEND PROPERTY LABELS apt-python)
chokepoint_long(
  Compatibility.OldFilesAreUpgraded Compatibility.FilesOfVersion03Open Compatibility.FilesOfVersion04Open
  Compatibility.FilesOfReleasedVersion04Open Compatibility.FilesOfVersion05Open Compatibility.FindingsKeepTheirIds
  Compatibility.ExitCodesRemain Compatibility.ScriptsForVersion01Work Compatibility.FilesOpenUnderAnyName)
