chokepoint_test_program(chokepoint::traffic chokepoint::sim chokepoint::statistics chokepoint::analysis)
chokepoint_optimized_first(sim_tests)
chokepoint_test_options(* LABELS sim)
chokepoint_test_options(child_limits_test.cpp random/* statistics/* traffic/* LABELS unit)
chokepoint_test_options(laws/heavy_traffic_test.cpp LABELS slow long)
chokepoint_test_options(Exact/GivingUp.*/1 LABELS long)
chokepoint_test_options(Paces/OwnQueues.AgreeWithTheReferenceAtEveryLoad/* LABELS long)
chokepoint_test_options(
  Availability.OfTenMachinesIsBinomial
  Cases.*
  CommonCause.AHigherQuorumBuysLittleAgainstASharedCause
  CommonCause.FourOfFiveFallOneByOne
  CommonCause.TwoOfFiveFallOneByOne
  KOfN.ThreeOfFiveAtNinetyPercent
  Overload.TheUsualAnswerIsThatOfExactTraffic
  ReusedProcess.GivesTheBytesOfANewOneInEveryCase
  SingleReplicas.PacketsAgreeWithSingleRequests
  drawn_test.cpp
  fields_test.cpp
  laws/equivalence_test.cpp
  laws/messages_test.cpp
  laws/shortcuts_test.cpp
  LABELS draws)
# CI keeps the unused components of draw 11: their zone is lost while a computed cache fills.
chokepoint_test_options(*InFurtherDraws Drawn/Equivalence.*/[3-9] Drawn/Equivalence.*/1[02-9] Drawn/Equivalence.[A-T]*/11
  Drawn/Messages.*/[4-9] Drawn/Messages.*/[1-3][0-9] Cases.EachGetsTheRightAnswerWithAnotherSeed
  Library.EveryPredictionIsMissedWhenItsMechanismIsChanged Library.TheSameSeedGivesTheSameBytesOnAnyNumberOfWorkers
  LABELS extended)
chokepoint_test_options(Cases.NeedlessUpdatesChangeNothing Overload.TheUsualAnswerIsThatOfExactTraffic drawn_test.cpp
  ReusedProcess.GivesTheBytesOfANewOneInEveryCase LABELS further)
chokepoint_test_options(
  ColdCache.EndsALongOverloadWhenExactTrafficDoes
  Engine/AtEachPace.WhereAdvanceStopsChangesNothing/Exact
  Engine/AtEachPace.WhereAdvanceStopsChangesNothingForRareRequests/Exact
  Jackson.TandemTakesTheSumOfItsStations
  KOfN.TwoOfThreeAtNinetyPercent
  Library.EveryDesignMeetsWhatItExpects
  Library.ReplaysMeetWhatTheyExpectWithOtherSeeds
  MM1.IntervalsCoverTheTruthAsOftenAsTheyClaim
  MMc.WaitsAsErlangCSaysForEightServers
  MMc.WaitsAsErlangCSaysForOneServer
  MMc.WaitsAsErlangCSaysForTenServers
  MMc.WaitsAsErlangCSaysForThreeServers
  MetastableExperiment.StaysDownAfterTheStrongerTrigger
  LABELS long)

# The reference simulator shares no code with the product.
add_executable(reference_simulator reference/reference.cpp)
target_compile_options(reference_simulator PRIVATE -O2)
chokepoint_tests_need(chokepoint reference_simulator)
set(pipelines reference/pipelines.py ${program} $<TARGET_FILE:reference_simulator>)
chokepoint_script_test(Pipelines.AgreeWithTheReference ${pipelines} --count 20 LABELS draws)
chokepoint_script_test(Pipelines.AgreeWithTheReferenceInFurtherDraws ${pipelines} --first 21 --count 220 LABELS extended)
set(priorities reference/priorities.py ${program} $<TARGET_FILE:reference_simulator>)
chokepoint_script_test(Priorities.AgreeWithTheReference ${priorities} --count 20 LABELS draws)
chokepoint_script_test(Priorities.AgreeWithTheReferenceInFurtherDraws ${priorities} --first 21 --count 280 LABELS extended)
