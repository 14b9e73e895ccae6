chokepoint_test_program(chokepoint::traffic chokepoint::sim chokepoint::judge chokepoint::scenarios chokepoint::gameday
  chokepoint::upgrade)
chokepoint_optimized_first(gameday_tests)
chokepoint_test_options(* LABELS unit)
chokepoint_test_options(learn/corrections_test.cpp learn/drawn_staging_test.cpp learn/learner_test.cpp
  learn/rules/measured_variant_test.cpp verdict/drawn_weeks_test.cpp LABELS sim)
chokepoint_test_options(Learning.PredictsOtherFaultsOfDrawnDesigns LABELS draws further)
chokepoint_test_options(Learning.PredictsOtherFaultsOfFurtherDesigns Regressions.AreFoundInDrawnWeeksAndRarelyInvented
  LABELS extended)
chokepoint_test_options(
  PredictionVerdict.RarelyRejectsARightModel
  LABELS long)
