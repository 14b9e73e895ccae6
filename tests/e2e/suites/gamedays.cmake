# Game days, from their set-up to their verdict.
chokepoint_script_test(Init.DraftsAGameDayForEveryScenario init_test.py ${bin} LABELS long root)
chokepoint_script_test(InitCluster.AllowsNamespacesAndCopiesNoPods init_cluster_test.py ${bin})
chokepoint_script_test(Enrol.TurnsBundlesIntoConfigurations enrol_test.py ${bin} LABELS long)
chokepoint_script_test(DerivedSetup.NamedController derived_setup_test.py ${bin} NamedController
  LABELS system apt-staging PROCESSORS 1)
chokepoint_script_test(DerivedSetup.Discovered derived_setup_test.py ${bin} Discovered LABELS system PROCESSORS 1)
chokepoint_script_test(DerivedSetup.OneHost derived_setup_test.py ${bin} OneHost LABELS system apt-staging PROCESSORS 1)
chokepoint_script_test(DerivedSetup.ThreeHosts derived_setup_test.py ${bin} ThreeHosts
  LABELS system apt-staging PROCESSORS 1)
chokepoint_script_test(Chart.IsLintedAndRendered chart_test.py ${bin} LABELS long)
chokepoint_script_test(Chart.PlaysGameDaysAgainstAMockCluster chart_game_day_test.py ${bin}
  LABELS system slow apt-compose apt-kubernetes apt-pods PROCESSORS 1 COST 100)
chokepoint_script_test(Export.WritesWhatOtherToolsAccept export_test.py ${program} LABELS long)
chokepoint_script_test(Export.HitsWhatWasPlanned export_hits_test.py ${program} LABELS long)
chokepoint_script_test(GameDayReview.ConfirmsAnswersAndNamesTheNextGameDay game_day_review_test.py ${program}
  SHARES_RUNS LABELS long)
chokepoint_script_test(Played.GameDaysAreAsPredictedAndAWrongModelIsFlagged played_test.py ${program} LABELS long)
chokepoint_script_test(GameDayPlan.PredictsWhatItInjects plan_prediction_test.py ${bin} SHARES_RUNS LABELS long)
chokepoint_script_test(GameDayRun.PlaysAndRevertsAfterSignals gameday_run_test.py ${bin}
  LABELS long PROCESSORS 1 COST 100)
chokepoint_script_test(Observations.AreReplacedByNoSimulation observations_test.py ${bin} Simulations)
chokepoint_script_test(Observations.AreMovedAsideByTheNextOne observations_test.py ${bin} Plays LABELS system PROCESSORS 1)
chokepoint_script_test(Series.EndsInOneTable series_test.py ${bin} Table LABELS system PROCESSORS 1)
chokepoint_script_test(Series.PlaysEachTargetAndKeepsItsHistory series_test.py ${bin} Weeks LABELS system PROCESSORS 1)
chokepoint_script_test(Series.StaysRedUntilItIsAccepted series_test.py ${bin} Baseline LABELS system PROCESSORS 1)
chokepoint_script_test(GameDays.AreTheSameWithAnyModel series_test.py ${bin} AnyModel LABELS system PROCESSORS 1)
chokepoint_script_test(Series.EndsAtAStopBetweenItsDays series_test.py ${bin} Stops LABELS system PROCESSORS 1)
chokepoint_script_test(Series.SurvivesCrashes series_test.py ${bin} Crashes LABELS system PROCESSORS 1 COST 150)
chokepoint_script_test(Series.NamesARegressionOfTheShop ${PROJECT_SOURCE_DIR}/lab/staging/shop/play.py
  --bin ${bin} --on hosts --series LABELS system slow apt-compose apt-prometheus apt-staging PROCESSORS 1 COST 300)
chokepoint_script_test(GameDayRun.MeasuresTheHealthySystemFirst baseline_test.py ${bin} LABELS system PROCESSORS 1)
chokepoint_script_test(GameDayMeasure.LearnsAKnownShopAndLeavesNothingWhenKilled measure_test.py ${bin}
  LABELS system apt-staging PROCESSORS 1)
chokepoint_script_test(GameDay.IsPlayedByARealControllerAndAgent gameday_run_test.py ${bin}
  Run.test_derives_plays_and_writes_all_results PROCESSORS 1 COST 100)
chokepoint_script_test(GameDay.IsSimulatedInjectedGuardedRevertedAndCompared game_day_test.py ${bin} GameDay
  LABELS long root PROCESSORS 4 COST 400)
chokepoint_script_test(GameDay.IsRefusedWithAReason game_day_test.py ${bin} Refusals LABELS long root PROCESSORS 2)
set(fails_when GameDayFaults.LeaveNothingInPlaceAndEverythingOnRecord)
chokepoint_script_test(${fails_when}.ControllerKilled game_day_faults_test.py ${bin} ControllerKilled
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK other-row)
chokepoint_script_test(${fails_when}.SlowAgent game_day_faults_test.py ${bin} SlowAgent
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK other-row)
chokepoint_script_test(${fails_when}.FullDisk game_day_faults_test.py ${bin} FullDisk
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK other-row)
chokepoint_script_test(${fails_when}.CertificateEnds game_day_faults_test.py ${bin} CertificateEnds
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK one-row)
chokepoint_script_test(${fails_when}.NetworkCut game_day_faults_test.py ${bin} NetworkCut
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK one-row)
chokepoint_script_test(${fails_when}.NetworkHiccup game_day_faults_test.py ${bin} NetworkHiccup
  LABELS system slow PROCESSORS 1 COST 100 RESOURCE_LOCK other-row)
chokepoint_script_test(Gate.ServesEverybodyElse gate_test.py ${bin} PROCESSORS 1 COST 100)
chokepoint_script_test(Controller.RunsLoadPostsToAWebhookAndKeepsAHistory controller_team_test.py ${bin}
  LABELS long PROCESSORS 1 COST 100)
chokepoint_script_test(Controller.GuardsWithARealPrometheus prometheus_guard_test.py ${bin}
  LABELS system apt-prometheus PROCESSORS 1)
chokepoint_script_test(SystemVerdict.WholeProcess system_verdict_test.py ${bin} WholeProcess LABELS system PROCESSORS 1)
chokepoint_script_test(OwnFaults.RecipesAreAsPredicted own_faults_test.py ${bin} Recipes
  LABELS system apt-databases apt-staging PROCESSORS 1)
chokepoint_script_test(OwnFaults.AreUndoneWhoeverDies own_faults_test.py ${bin} Kills LABELS system PROCESSORS 1)
foreach(way IN ITEMS ctrl_c timeout killed_agent killed_controller)
  chokepoint_script_test(OwnFaults.Interrupted.${way} interrupted_commands_test.py ${bin} Interrupted.test_${way}
    LABELS system PROCESSORS 1)
endforeach()
chokepoint_script_test(OwnFaults.AreRevertedAsAdvised interrupted_commands_test.py ${bin} Aftermath LABELS system PROCESSORS 1)
chokepoint_script_test(Secrets.ReachNothingThatWeWriteOrSend secrets_test.py ${bin} LABELS system PROCESSORS 1)
chokepoint_script_test(OwnFaults.ThatAreSlow own_faults_test.py ${bin} SlowCommands LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.WrongDataAndStandIns own_faults_test.py ${bin} Data LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.DoubledOrdersOnTheExchange own_faults_test.py ${bin} Exchange
  LABELS system slow apt-staging PROCESSORS 1)
chokepoint_script_test(SystemVerdict.LostAnswersAndStarving own_faults_test.py ${bin} Methods LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.Guard system_verdict_test.py ${bin} Guard LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.Model system_verdict_test.py ${bin} Model LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.Writes system_verdict_test.py ${bin} Writes LABELS system PROCESSORS 1)
chokepoint_script_test(SystemVerdict.StaleNode system_verdict_test.py ${bin} StaleNode LABELS system PROCESSORS 1 COST 100)
chokepoint_script_test(SystemVerdict.ReadsNoPrediction verdict_law_test.py ${bin} LABELS long)
chokepoint_script_test(SlowZone.CommitsLaterAndIsLedByTheFastMajority slow_zone_test.py ${bin}
  LABELS system slow apt-staging PROCESSORS 4 COST 300)
chokepoint_script_test(Staging.StandsAndFailsAsARealOneDoesAndNothingIsLeftOfIt staging_test.py ${bin}
  LABELS system slow apt-staging PROCESSORS 4 COST 300)
chokepoint_script_test(People.RebuildWhatDoesNotComeBackAndOpenTheMarket people_test.py ${bin}
  LABELS system slow apt-staging PROCESSORS 1 COST 100 RESOURCE_LOCK other-row)
chokepoint_script_test(Shop.MissesAWrongModelAndAdmitsAnUnusedPort ${PROJECT_SOURCE_DIR}/lab/staging/shop/play.py
  --bin ${bin} --on hosts wrong-model unused-port
  LABELS system slow apt-compose apt-prometheus apt-staging PROCESSORS 2 COST 100)
chokepoint_script_test(Wiki.FindsTheSizeLimitOfItsSettings wiki_test.py ${bin} OWN_PIDS
  LABELS system slow apt-wiki PROCESSORS 4 COST 300)
chokepoint_script_test(Venue.FailsWithAStaleNodeAsItsOwnClientSees ${PROJECT_SOURCE_DIR}/lab/staging/venue/play.py
  --bin ${bin} stale-node
  LABELS system slow apt-staging PROCESSORS 1 COST 100)
