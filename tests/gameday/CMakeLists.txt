chokepoint_test_program(chokepoint::gameday chokepoint::sim)
chokepoint_test_options(* LABELS unit)
chokepoint_test_options(calibrate/corrections_test.cpp LABELS sim)
chokepoint_test_options(
  PredictionVerdict.RarelyRejectsARightModel
  LABELS long)
