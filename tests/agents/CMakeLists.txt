# The agents' half. Each test makes its own folder, processes and network namespace.
chokepoint_test_program(chokepoint::agent_core chokepoint::services chokepoint::grpc chokepoint::proxy chokepoint_runtime
  chokepoint_cli_testing)
chokepoint_tests_need(chokepoint-agent)
chokepoint_test_options(core/* faults/* fuzz/* journal/* proxy/* system/* targets/* watch/*
  local/core_test.cpp local/crash_sweep_test.cpp local/mutation_test.cpp local/refusals_test.cpp LABELS unit)
chokepoint_test_options(link/* local/every_process_test.cpp local/guardian_test.cpp local/service_unit_test.cpp LABELS e2e)
# As root, the link becomes a user of its own, and a restarted process gets back its user.
chokepoint_test_options(link/* faults/process_test.cpp local/crash_sweep_test.cpp local/refusals_test.cpp LABELS root)
chokepoint_test_options(core/* faults/* local/* PROCESSORS 2)
chokepoint_test_options(link/* local/guardian_test.cpp PROCESSORS 1)
chokepoint_test_options(
  Attend.EndsAtOnceWhileItDialsAControllerThatSaysNothing
  Attend.ReportsWhatAFaultTouchedWhileItIsActiveAndWhenItEnds
  Attend.RevertsWhatNobodyRenews
  Attend.RevertsWhenTheControllerIsGone
  Attend.RevertsWhenTheCoreStandsStill
  Core.RevertsWhatNobodyRenews
  Core.ServesOthersAndKeepsTheLeaseWhileItVerifiesASlowFault
  GuardianTest.RevertsWhenTheCommandStandsStill
  GuardianTest.RevertsWhenTheCoreStandsStill
  GuardianTest.StaysWhileTheCommandRenews
  PacketDelay.DeliversAtOnceWhatItHoldsWhenItIsReverted
  PacketDelay.EndsByItselfWhenNobodyRenewsIt
  PacketDelay.HoldsPacketsOfIpv6Too
  PacketDelay.HoldsPacketsToTheNetworksAndNoOthers
  PacketDelay.LetsPacketsThroughOnceTheAgentIsDead
  PacketLoss.LastsAsLongAsItIsRenewed
  PacketShape.LetsNoMoreThroughThanTheRate
  ServiceFault.DelaysAConnectionThatWasOpenBefore
  ServiceFault.EndsInTheProxyWhenNobodyRenewsIt
  ServiceFault.LimitsWhatGoesThrough
  ServiceFault.OfARedirectedServiceHealsByItselfWhenNobodyRenewsIt
  ServiceFault.RedirectsNewConnectionsAndLeavesOpenOnesAlone
  Services/EachPlaceOfAService.IsLateOnceOnOpenAndOnNewConnections/*
  ALONE)
chokepoint_test_options(
  local/crash_sweep_test.cpp
  local/every_process_test.cpp
  LABELS long)
chokepoint_test_options(ServiceUnit.LetsCommandsBeNodeAndJavaPrograms LABELS system apt-java)
add_subdirectory(fuzz)
