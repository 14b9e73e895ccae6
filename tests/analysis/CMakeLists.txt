chokepoint_test_program(chokepoint::traffic chokepoint::sim chokepoint::solvers chokepoint::judge chokepoint::scenarios
  chokepoint::analysis chokepoint::upgrade chokepoint_cli_testing)
chokepoint_optimized_first(analysis_tests)
chokepoint_test_options(* LABELS sim)
chokepoint_test_options(play/run/* register/* search/repeat/* LABELS unit)
chokepoint_test_options(
  DrawnStructures.LoseTheirFundsToTheCountedSetAndToNoSmallerOne
  Edits/ShortenedGate.*
  FailureSearch.FindsWhatTryingEverySetFinds
  FindingFixes.LieOnTheChainsAndLessenTheHarmInDrawnDesigns
  Fix.BreaksNoObjectiveThatHeldInDrawnDesigns
  Laws.ADesignHoldsAtEachPrintedLimitAndNotWellBeyond
  Laws.AllCommandsGiveTheSameVerdictForTheSameEvent
  Laws.NoFixBreaksAnObjectiveThatHeld
  Laws.OneMoreStatelessReplicaNeverFailsTheGate
  Laws.RenamingAndReorderingChangeNoAnswerOfASearch
  OutcomeLaws.ChainsAreStatedAndEndAtTheCapabilityOfTheirFinding
  OutcomeLaws.PerfectWeakPartsLessenTheHarmOfALostPlace
  OutcomeLaws.RewordingEverySentenceChangesNoDecision
  OutcomeLaws.SearchAndRunGiveTheSameOfTheThreeAnswers
  SearchCoverage.MissesNoSingleFailureThatARunFinds
  Structure.IsWhatTheSimulatorDoes
  LABELS draws)
chokepoint_test_options(
  Conditions.AHangingOptionalCallHoldsOnlyWithFewRetries
  FailureSearch.FindsWhatTryingEverySetFinds
  FindingFixes.LieOnTheChainsAndLessenTheHarmInDrawnDesigns
  Fix.BreaksNoObjectiveThatHeldInDrawnDesigns
  Laws.NoFixBreaksAnObjectiveThatHeld
  Laws.RenamingAndReorderingChangeNoAnswerOfASearch
  OutcomeLaws.ChainsAreStatedAndEndAtTheCapabilityOfTheirFinding
  OutcomeLaws.PerfectWeakPartsLessenTheHarmOfALostPlace
  OutcomeLaws.RewordingEverySentenceChangesNoDecision
  OutcomeLaws.SearchAndRunGiveTheSameOfTheThreeAnswers
  SearchCoverage.MissesNoSingleFailureThatARunFinds
  LABELS further)
chokepoint_test_options(
  Conditions.AHangingOptionalCallHoldsOnlyWithFewRetries
  Conditions.ALongTtlOnlyHidesAFailure
  Conditions.ARangeHoldsAtItsWorseEndAndFailsAtItsBetterOne
  Conditions.UsualPreconditionsLeaveTheAnswerAtHolds
  Course.ATheft*
  Course.May*
  EventTable.AsksForAFailoverTimeOnlyIfItsDefaultDecides
  EventTable.TheGateFailsWhenARowStopsHolding
  FailureSearch.OneCapabilityHasTheResultsThatItHasAmongAll
  Fix.CuresAnOverloadThatNoFailureCauses
  Fix.EndsWithTheFewestReplicasThatGiveTheSameResult
  Fix.FailsOverAsFastAsTheRtoRequires
  Fix.GivesABusyDatabaseAStandbyDespiteASmallerSideEffect
  Fix.GivesWhatMustRunOnceOnlyAFencedStandby
  Focus.PlaysTheFirstFindingToItsEndOnAnyNumberOfWorkers
  HardYears.FixedTimesMeetAsTheCalendarSays
  Library/RecoveryStrategies.*
  Losses.AFailoverThatSetsOffARetryStormIsNotItsCause
  OfferedMoves.EachReduceTheHarmOfTheirFinding
  OfferedMoves.FollowTheLoadBehindAColdCacheAndToAnAlternative
  OfferedMoves.SizeHeadroomFromLoadAndCapacity
  Review.RanksTheCauseOfEachIncidentAmongTheFirstThree
  ReusedRuns.[AW][Po]*
  SameAnswer.ForTheLossOfAZone
  Shards.ExplainTheirOutageAlsoAfterAShortOneOfAllUsers
  Shards.GetRemediesThatFit
  UnfinishedReview.BeginsWithWhatTheStructureProves
  UnfinishedReview.IsTrueWhereverItIsCancelled
  WorkLimits.DoNotDependOn*
  WorkLimits.KeepTheCausesThatWereProvedBeforeThem
  Year.RarePeaksCount
  Year.WhatIsLostOnlyAtPeaksCountsAsOftenAsThereArePeaks
  Year.WhatStaysBrokenIsMissedInTheMorning
  LABELS long)

chokepoint_tests_need(chokepoint)
chokepoint_script_test(Year.IntervalsContainClosedForms year/drawn_years.py ${program} --count 10 LABELS draws)
chokepoint_script_test(Bands.MatchClosedForms play/run/commands_test.py ${program} SHARES_RUNS
  IMPORTS ${PROJECT_SOURCE_DIR}/lab LABELS long)
chokepoint_test_options(IdealDefaults.* LABELS long)
