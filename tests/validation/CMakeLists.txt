# Predictions against the measurements of real servers.
function(validation_test name file labels)
  add_test(NAME Validation.${name} COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${file} ${ARGN})
  set_tests_properties(Validation.${name} PROPERTIES LABELS "${labels}" TIMEOUT 1800 PROCESSORS 3
    ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONPATH=${PROJECT_SOURCE_DIR}/lab")
endfunction()

validation_test(ComputesFigures figures_test.py unit)
validation_test(CountsOnlyProvedRuns proof_test.py unit)
validation_test(SendsTheStatedTraffic load_test.py unit)
validation_test(PredictsRecordedMeasurements recorded_test.py "e2e;long" Predictions)
validation_test(EvidenceHasTheRightVerdicts recorded_test.py e2e Evidence)
validation_test(AgreesWithExactAt100TimesTheSize scaled_test.py "e2e;long")
