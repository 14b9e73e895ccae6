# Predictions against the measurements of real servers.
function(validation_test name)
  chokepoint_script_test(Validation.${name} ${ARGN} IMPORTS ${PROJECT_SOURCE_DIR}/lab:${PROJECT_SOURCE_DIR}/tests/e2e)
endfunction()

chokepoint_tests_need(chokepoint)
validation_test(ComputesFigures figures_test.py LABELS unit)
validation_test(CountsOnlyProvedRuns proof_test.py LABELS unit)
validation_test(SendsTheStatedTraffic load_test.py LABELS unit)
validation_test(PredictsRecordedMeasurements recorded_test.py Predictions LABELS long further TIMEOUT 1800)
validation_test(EvidenceHasTheRightVerdicts recorded_test.py Evidence)

add_executable(plain_run plain_run.cpp)
target_link_libraries(plain_run PRIVATE chokepoint::traffic chokepoint::sim chokepoint::warnings)
chokepoint_quick(plain_run)
validation_test(AgreesWithExactAt100TimesTheSize scaled_test.py $<TARGET_FILE:plain_run> 0 LABELS draws)
validation_test(AgreesWithExactAt100TimesTheSizeInFurtherCases scaled_test.py $<TARGET_FILE:plain_run> 1 2 3 LABELS extended)
