# The program itself, run as a user runs it.
add_library(chokepoint_e2e_testing STATIC process.cpp staged_days.cpp)
target_compile_definitions(chokepoint_e2e_testing PUBLIC CHOKEPOINT_VERSION="${PROJECT_VERSION}")
target_include_directories(chokepoint_e2e_testing PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(chokepoint_e2e_testing
  PUBLIC chokepoint_cli_testing chokepoint::scenarios
  PRIVATE util GTest::gtest chokepoint::warnings)
add_dependencies(chokepoint_e2e_testing chokepoint)

chokepoint_test(check_test LINKS chokepoint_e2e_testing LABELS e2e)
chokepoint_tests(tests LINKS chokepoint_e2e_testing LABELS e2e
  FILES compare_test compare_game_day_test gameday_plan_test interrupt_test new_test pki_test
        report_test run_test run_folder_test sweep_test terminal_test usage_test)
chokepoint_test(search_test LINKS chokepoint_e2e_testing LABELS e2e TIMEOUT 600)  # searches the whole library
chokepoint_test(calibrate_test LINKS chokepoint_e2e_testing LABELS e2e TIMEOUT 600)  # many short runs

# Lessons run with Debian's Python, whatever `python3` is on the PATH.
set(lesson_environment CHOKEPOINT=$<TARGET_FILE:chokepoint> PYTHONNOUSERSITE=1 PYTHONDONTWRITEBYTECODE=1)
add_test(NAME Lessons.HaveAModuleThatWorks
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/notebooks_test.py)
file(GLOB lessons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/notebooks/*.ipynb)
list(FILTER lessons EXCLUDE REGEX "/market\\.ipynb$")  # suites/python.cmake runs it with the installed package
set(lesson_tests Lessons.HaveAModuleThatWorks)
foreach(lesson IN LISTS lessons)
  cmake_path(GET lesson STEM name)
  add_test(NAME Lessons.TellRightFromWrong.${name}
    COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/lesson_test.py ${lesson})
  list(APPEND lesson_tests Lessons.TellRightFromWrong.${name})
endforeach()
set_tests_properties(${lesson_tests} PROPERTIES LABELS "e2e;apt-python" TIMEOUT 300 ENVIRONMENT "${lesson_environment}")

# The commands of these pages work, and print what the pages show.
set(pages_without_agents
  caches calls cloud compare-designs concentration export failures findings first-design fix-design flaws gate-designs gate-rules
  glossary import import-diagrams import-manifests import-traces import-units json large-designs objectives outages patch
  pull-requests recipes report repository run search stories studio sweeps troubleshooting trust unknown write-faults year)
list(TRANSFORM pages_without_agents REPLACE "(.+)" "docs/\\1.md")
list(APPEND pages_without_agents README.md)
foreach(page IN LISTS pages_without_agents ITEMS docs/first-game-day.md docs/certificates.md agents/README.md)
  add_test(NAME Docs.ShowWhatTheirCommandsPrint.${page}
    COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/page_test.py ${PROJECT_BINARY_DIR}/bin ${page})
  set_tests_properties(Docs.ShowWhatTheirCommandsPrint.${page} PROPERTIES
    LABELS "e2e;root" TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
  if(page IN_LIST pages_without_agents)
    set_tests_properties(Docs.ShowWhatTheirCommandsPrint.${page} PROPERTIES LABELS e2e)
    chokepoint_share_runs(Docs.ShowWhatTheirCommandsPrint.${page})
  endif()
endforeach()
chokepoint_long(Docs.ShowWhatTheirCommandsPrint.docs/failures.md)  # reviews four large designs

# Each of these pages uses the records of those before it.
add_test(NAME Docs.ShowWhatGameDaysPrint
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/page_test.py ${PROJECT_BINARY_DIR}/bin
          docs/gameday-faults.md docs/guards.md docs/gamedays.md docs/verdicts.md docs/calibration.md docs/gameday-setup.md)
set_tests_properties(Docs.ShowWhatGameDaysPrint PROPERTIES
  LABELS long TIMEOUT 600 SKIP_RETURN_CODE 77 PROCESSORS 4 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME Docs.ListTheKeysAndFlawsOfTheSchema
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/schema_pages_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Docs.ListTheKeysAndFlawsOfTheSchema PROPERTIES LABELS e2e TIMEOUT 300)
chokepoint_share_runs(Docs.ListTheKeysAndFlawsOfTheSchema)

foreach(name IN ITEMS fix baseline changes comment entries kubernetes remote workflow)
  add_test(NAME SearchCommand.${name} COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/search_${name}_test.py)
  set_tests_properties(SearchCommand.${name} PROPERTIES LABELS e2e TIMEOUT 1500 ENVIRONMENT "${lesson_environment}")
  chokepoint_share_runs(SearchCommand.${name})
endforeach()

# The table of remedies in the docs is the one that its script prints.
add_test(NAME Remedies.TheTableIsTheOneThatTheScriptPrints
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/remedies_test.py ${PROJECT_SOURCE_DIR} $<TARGET_FILE:chokepoint>)
set_tests_properties(Remedies.TheTableIsTheOneThatTheScriptPrints PROPERTIES LABELS e2e TIMEOUT 600)

add_test(NAME Init.DraftsAGameDayForEveryScenario
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/init_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Init.DraftsAGameDayForEveryScenario PROPERTIES LABELS "e2e;root" TIMEOUT 120)

# Too much work is refused, long work can be watched and stopped, and large sweeps fit batch systems.
foreach(name IN ITEMS fast_search limits limits_page long_work sweep_submit)
  add_test(NAME LargeWork.${name}
    COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(LargeWork.${name} PROPERTIES
    LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")
endforeach()

add_test(NAME Stories.ComeFromTheRuns COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/story_test.py)
set_tests_properties(Stories.ComeFromTheRuns PROPERTIES LABELS e2e TIMEOUT 600 ENVIRONMENT "${lesson_environment}")
add_test(NAME Stories.CountVenuesAndTryEachRemedyOnEachDay COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/bad_days_test.py)
set_tests_properties(Stories.CountVenuesAndTryEachRemedyOnEachDay PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "${lesson_environment}")

add_test(NAME UserFiles.AreSavedSafely COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/saves_test.py)
set_tests_properties(UserFiles.AreSavedSafely PROPERTIES LABELS "e2e;root" TIMEOUT 240 ENVIRONMENT "${lesson_environment}")
add_test(NAME Import.ShowsNoPrivateValues COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/private_values_test.py)
set_tests_properties(Import.ShowsNoPrivateValues PROPERTIES LABELS e2e TIMEOUT 600 ENVIRONMENT "${lesson_environment}")

add_test(NAME UserFiles.AreNeitherLostNorLeaked
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/user_files_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(UserFiles.AreNeitherLostNorLeaked PROPERTIES LABELS e2e TIMEOUT 600)

add_test(NAME Import.ReadsFilesAsPeopleHaveThem
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_files_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Import.ReadsFilesAsPeopleHaveThem PROPERTIES LABELS e2e TIMEOUT 600)

add_test(NAME Import.ChoosesTheUnitsOfARepository COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/repository_test.py)
add_test(NAME Import.RendersWithHelmAndKustomize COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/rendering_test.py)
add_test(NAME Import.ReadsTheValuesOfRemoteCharts COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/chart_values_test.py)
add_test(NAME Import.LeavesOutWhatIsNoPartOfTheSystem COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_judgement_test.py)
add_test(NAME Import.WritesEjectionShardsAndBackoff COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_feedback_test.py)
add_test(NAME Import.CountsGroupsWithTheirMinimum COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_scaling_test.py)
add_test(NAME Import.SeesLostChecksAndTargets COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_balancers_test.py)
add_test(NAME Import.AsksOnlyOpenQuestions COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_questions_test.py)
add_test(NAME Import.RemovesOnlyItsOwnLeftovers COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/import_again_test.py)
set_tests_properties(Import.LeavesOutWhatIsNoPartOfTheSystem Import.WritesEjectionShardsAndBackoff
  Import.CountsGroupsWithTheirMinimum Import.SeesLostChecksAndTargets Import.AsksOnlyOpenQuestions
  Import.RemovesOnlyItsOwnLeftovers
  Import.ChoosesTheUnitsOfARepository Import.RendersWithHelmAndKustomize Import.ReadsTheValuesOfRemoteCharts PROPERTIES
  LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Run.PlaysRealOutagesAndAdmitsLuck COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/outages_test.py)
set_tests_properties(Run.PlaysRealOutagesAndAdmitsLuck PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Review.ShowsSingleReplicasAsOneTable COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/single_replicas_test.py)
set_tests_properties(Review.ShowsSingleReplicasAsOneTable PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Review.ShowsTheOwnersLinesAndTestsPatches COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/source_review_test.py)
set_tests_properties(Review.ShowsTheOwnersLinesAndTestsPatches PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Review.ReadsTheOwnersListOfCalls COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/call_list_test.py)
add_test(NAME Review.OfFilesKeepsItsLaws COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/source_laws_test.py)
set_tests_properties(Review.ReadsTheOwnersListOfCalls Review.OfFilesKeepsItsLaws PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Review.AgreesWithItselfAndItsRemedies COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/review_advice_test.py)
set_tests_properties(Review.AgreesWithItselfAndItsRemedies PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Risk.IsNoMedian COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/risk_test.py)
set_tests_properties(Risk.IsNoMedian PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Fix.CuresWhatRequestsDoToReplicas COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/feedback_fix_test.py)
set_tests_properties(Fix.CuresWhatRequestsDoToReplicas PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Import.DoesNotTrustARepository COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/untrusted_repository_test.py)
add_test(NAME Import.StaysInsideTheCheckout COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/border_test.py)
set_tests_properties(Import.DoesNotTrustARepository Import.StaysInsideTheCheckout PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")
set_tests_properties(Import.StaysInsideTheCheckout PROPERTIES TIMEOUT 900)  # five commands in each of 46 repositories

add_test(NAME GrayFailures.AreTriedAndAnyZoneIsTheWorst COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/gray_test.py)
set_tests_properties(GrayFailures.AreTriedAndAnyZoneIsTheWorst PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME RecurringFaults.AreTestedBeforeObjectivesAreMet COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/recurring_faults_test.py)
set_tests_properties(RecurringFaults.AreTestedBeforeObjectivesAreMet PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME CloudExample.NamesTheZoneOfTheEngineAndReplaysMay2026
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/cloud_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(CloudExample.NamesTheZoneOfTheEngineAndReplaysMay2026 PROPERTIES LABELS e2e TIMEOUT 600)

# Other chaos tools accept what is exported for them.
add_test(NAME Export.WritesWhatOtherToolsAccept
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/export_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Export.WritesWhatOtherToolsAccept PROPERTIES LABELS e2e TIMEOUT 60)

add_test(NAME GameDayReview.ConfirmsAnswersAndNamesTheNextGameDay
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/game_day_review_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(GameDayReview.ConfirmsAnswersAndNamesTheNextGameDay PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# What was played, against what is predicted today.
add_test(NAME Played.GameDaysAreAsPredictedAndAWrongModelIsFlagged
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/played_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Played.GameDaysAreAsPredictedAndAWrongModelIsFlagged PROPERTIES
  LABELS e2e TIMEOUT 400 PROCESSORS 3 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# Agents on several hosts, each a network namespace.
add_test(NAME ZoneLoss.AZoneGoesDarkAndComesBackWhoeverDies
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/zone_loss_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(ZoneLoss.AZoneGoesDarkAndComesBackWhoeverDies PROPERTIES
  LABELS "e2e;system;apt-staging" TIMEOUT 120 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# A zone of a real quorum gets slow.
add_test(NAME SlowZone.CommitsLaterAndIsLedByTheFastMajority
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/slow_zone_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(SlowZone.CommitsLaterAndIsLedByTheFastMajority PROPERTIES
  LABELS "e2e;slow;system;apt-staging" TIMEOUT 250 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# What only another kernel has; the guest boots in seconds, and its kernel is downloaded.
add_test(NAME Guest.DelaysByNetemAndChangesControlGroupsOfVersionTwo
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/guest_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Guest.DelaysByNetemAndChangesControlGroupsOfVersionTwo PROPERTIES
  COST 100 PROCESSORS 5 LABELS "e2e;slow;system;apt-guest" TIMEOUT 450 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# Faults without root.
add_test(NAME Lab.HasFaultsOnFilesAndPacketsForEverybody
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/lab_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Lab.HasFaultsOnFilesAndPacketsForEverybody PROPERTIES
  LABELS "e2e;root" TIMEOUT 60 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# Faults on servers that people run.
add_test(NAME RealServers.AnswerLateOrNotAtAllAndAreWholeAfterwards
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/real_servers_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(RealServers.AnswerLateOrNotAtAllAndAreWholeAfterwards PROPERTIES
  LABELS "e2e;slow;system;apt-staging;apt-databases" TIMEOUT 250 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# The exchange to practise on.
add_test(NAME Staging.StandsAndFailsAsARealOneDoesAndNothingIsLeftOfIt
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/staging_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Staging.StandsAndFailsAsARealOneDoesAndNothingIsLeftOfIt PROPERTIES
  LABELS "e2e;slow;system;apt-staging" TIMEOUT 250 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# What no agent does; mostly it waits.
add_test(NAME People.RebuildWhatDoesNotComeBackAndOpenTheMarket
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/people_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(People.RebuildWhatDoesNotComeBackAndOpenTheMarket PROPERTIES
  COST 100 LABELS "e2e;slow;system;apt-staging" TIMEOUT 250 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME Bench.MeasuresScenariosThatLoad
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/bench_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Bench.MeasuresScenariosThatLoad PROPERTIES
  LABELS e2e TIMEOUT 60 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME Packages.AreInstalledUsedAndRemoved
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/package_test.py ${PROJECT_BINARY_DIR})
set_tests_properties(Packages.AreInstalledUsedAndRemoved PROPERTIES
  LABELS "e2e;system" TIMEOUT 180 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# Containers of a real Docker, and of a real containerd as Kubernetes has it.
add_test(NAME Compose.ContainersFailAndRecover
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/compose_test.py ${PROJECT_BINARY_DIR}/bin)
add_test(NAME Pods.ContainersFailAndRecover
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/pods_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Compose.ContainersFailAndRecover Pods.ContainersFailAndRecover PROPERTIES
  COST 200 LABELS "e2e;slow;system;apt-compose" TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
set_property(TEST Pods.ContainersFailAndRecover APPEND PROPERTY LABELS apt-kubernetes apt-pods)

# A controller, an agent and what they are for, on this host.
add_test(NAME GameDay.IsSimulatedInjectedGuardedRevertedAndCompared
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/game_day_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(GameDay.IsSimulatedInjectedGuardedRevertedAndCompared PROPERTIES
  LABELS "e2e;root" TIMEOUT 300 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# Strangers who are idle, slow or greedy.
add_test(NAME Gate.ServesEverybodyElse
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/gate_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Gate.ServesEverybodyElse PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# The same with a controller, a network, a disk and a certificate that fail; mostly they wait.
foreach(fails IN ITEMS ControllerKilled SlowAgent FullDisk CertificateEnds NetworkCut NetworkHiccup)
  add_test(NAME GameDayFaults.LeaveNothingInPlaceAndEverythingOnRecord.${fails}
    COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/game_day_faults_test.py ${PROJECT_BINARY_DIR}/bin
            ${fails})
  set_tests_properties(GameDayFaults.LeaveNothingInPlaceAndEverythingOnRecord.${fails} PROPERTIES
    LABELS "e2e;slow;system" TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1
    COST 100)  # begins early, so that others run while it waits
endforeach()

# They keep a core busy, as those of chokepoint_test do.
set_tests_properties(${lesson_tests} Remedies.TheTableIsTheOneThatTheScriptPrints
  ZoneLoss.AZoneGoesDarkAndComesBackWhoeverDies RealServers.AnswerLateOrNotAtAllAndAreWholeAfterwards
  Packages.AreInstalledUsedAndRemoved
  PROPERTIES PROCESSORS 3)

# A batch system whose node dies.
add_test(NAME Slurm.GivesTheBytesOfALocalRunThoughANodeDies
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/slurm_test.py $<TARGET_FILE:chokepoint>)
set_tests_properties(Slurm.GivesTheBytesOfALocalRunThoughANodeDies PROPERTIES
  COST 100 LABELS "e2e;slow;system;apt-slurm" TIMEOUT 250 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

# The long ones that mostly wait stand in two rows, so that all the time others compute beside them.
set(fails_when GameDayFaults.LeaveNothingInPlaceAndEverythingOnRecord)
set_tests_properties(
  Compose.ContainersFailAndRecover Guest.DelaysByNetemAndChangesControlGroupsOfVersionTwo
  Slurm.GivesTheBytesOfALocalRunThoughANodeDies ${fails_when}.CertificateEnds ${fails_when}.NetworkCut
  PROPERTIES RESOURCE_LOCK one-row)
set_tests_properties(
  Pods.ContainersFailAndRecover People.RebuildWhatDoesNotComeBackAndOpenTheMarket
  ${fails_when}.ControllerKilled ${fails_when}.FullDisk ${fails_when}.SlowAgent ${fails_when}.NetworkHiccup
  Docs.ShowWhatTheirCommandsPrint.docs/first-game-day.md
  PROPERTIES RESOURCE_LOCK other-row)

# What they look at takes real time, and others that compute beside them would be part of it. So they
# begin, two at a time, with nothing else beside them.
set_tests_properties(
  GameDay.IsSimulatedInjectedGuardedRevertedAndCompared SlowZone.CommitsLaterAndIsLedByTheFastMajority
  Staging.StandsAndFailsAsARealOneDoesAndNothingIsLeftOfIt
  PROPERTIES PROCESSORS 4 COST 300)
set_tests_properties(GameDay.IsSimulatedInjectedGuardedRevertedAndCompared PROPERTIES COST 400)  # the longest

# Further tests, one file for each subject.
file(GLOB suites CONFIGURE_DEPENDS suites/*.cmake)
foreach(suite IN LISTS suites)
  include(${suite})
endforeach()

add_test(NAME Import.ReviewsTerraformSource COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/terraform_source_test.py)
set_tests_properties(Import.ReviewsTerraformSource PROPERTIES
  LABELS e2e TIMEOUT 600 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")

add_test(NAME Conditions.AgreeWithCompleteDesigns
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/hide_and_seek.py $<TARGET_FILE:chokepoint> 1 12)
set_tests_properties(Conditions.AgreeWithCompleteDesigns PROPERTIES TIMEOUT 1200 ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)

add_test(NAME FastSearch.AgreesWithTheExhaustiveOne
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/fast_and_exhaustive.py $<TARGET_FILE:chokepoint> 1 4
          ${PROJECT_SOURCE_DIR}/lab/bench/designs/clinic.yaml)  # so costly that its JSON is abridged too
set_tests_properties(FastSearch.AgreesWithTheExhaustiveOne PROPERTIES TIMEOUT 1200)
chokepoint_long(EXTENDED Conditions.AgreeWithCompleteDesigns FastSearch.AgreesWithTheExhaustiveOne)

chokepoint_share_runs(
  Review.AgreesWithItselfAndItsRemedies Review.ShowsTheOwnersLinesAndTestsPatches Review.ShowsSingleReplicasAsOneTable
  GrayFailures.AreTriedAndAnyZoneIsTheWorst RecurringFaults.AreTestedBeforeObjectivesAreMet
  GameDayReview.ConfirmsAnswersAndNamesTheNextGameDay Prices.AppearWhereDesignsAndRemediesAreCompared
  LibraryCommand.GivesScenariosByName Fix.CuresWhatRequestsDoToReplicas Import.SeesLostChecksAndTargets
  Import.ReviewsTerraformSource Import.WritesEjectionShardsAndBackoff Import.CountsGroupsWithTheirMinimum
  Import.ChoosesTheUnitsOfARepository Import.LeavesOutWhatIsNoPartOfTheSystem)

chokepoint_long(
  Findings.AreRepeatedByRunAndGameDays GrayFailures.AreTriedAndAnyZoneIsTheWorst Risk.IsNoMedian
  Review.AgreesWithItselfAndItsRemedies Review.OfFilesKeepsItsLaws Review.NamesTheLinesThatCauseTheHarm
  Review.ShowsTheOwnersLinesAndTestsPatches Review.SaysWhatRunReproduces Review.MissesNoFaultThatRunFails
  Stories.CountVenuesAndTryEachRemedyOnEachDay Stories.ComeFromTheRuns Concentration.CountsWhatRunsShow
  SearchCommand.comment SearchCommand.fix SearchCommand.baseline SearchCommand.changes SearchCommand.entries
  LargeWork.fast_search LargeWork.limits LibraryCommand.GivesScenariosByName RecurringFaults.AreTestedBeforeObjectivesAreMet
  GameDayReview.ConfirmsAnswersAndNamesTheNextGameDay GameDayPlan.PredictsWhatItInjects Export.HitsWhatWasPlanned
  Import.StaysInsideTheCheckout Import.WritesEjectionShardsAndBackoff Import.ChoosesTheUnitsOfARepository
  Python.InstallsOfflineAndRunsTheFifthLesson)
