# The simulator against closed forms and published experiments.
chokepoint_tests(tests LINKS chokepoint::sim chokepoint::traffic LABELS sim
  FILES availability_test bounty_test cache_test coarse_packets_test common_cause_test old_answers_test queueing_test
        retry_storm_test shards_test)
chokepoint_test(heavy_traffic_test LINKS chokepoint::traffic LABELS slow long)
chokepoint_test(equivalence_test LINKS chokepoint::sim chokepoint::traffic LABELS sim long extended TIMEOUT 180)
chokepoint_long(Availability.OfTenMachinesIsBinomial KOfN.ThreeOfFiveAtNinetyPercent CommonCause.TwoOfFiveFallOneByOne
  CommonCause.FourOfFiveFallOneByOne CommonCause.AHigherQuorumBuysLittleAgainstASharedCause)
