# Laws of the review, on drawn designs and on the library. The first two numbers are the first seed and the count.
set(examples starter shop card-payments invoices retry-storm recovery exchange)
set(incidents may-2026 kelp drift bybit cloudflare dynamodb many-venues)

# No single fault fails in `run` and passes the review.
foreach(seed RANGE 21)
  set(tier extended)
  if(seed MATCHES "^[123]$")  # these draws have nine of the eleven parts
    set(tier draws)
  endif()
  chokepoint_script_test(Review.MissesNoFaultOfDrawnDesigns/${seed} no_false_holds.py ${program} ${seed} 1 1000 LABELS ${tier})
endforeach()
chokepoint_script_test(Review.MissesNoFaultOfTheLibrary no_false_holds.py ${program} 0 0 60
  first ${examples} recovery:warm-standby recovery:active-active ${incidents} LABELS extended)

# `run` reproduces each statement of a first screen.
chokepoint_script_test(Review.SaysWhatRunReproduces witnesses.py ${program} 0 2 first retry-storm SHARES_RUNS LABELS draws)
chokepoint_script_test(Review.SaysWhatRunReproducesForDrawnDesigns witnesses.py ${program} 2 23 SHARES_RUNS LABELS extended)
chokepoint_script_test(Review.SaysWhatRunReproducesForTheLibrary witnesses.py ${program} 0 0 ${examples} ${incidents}
  SHARES_RUNS LABELS extended)

chokepoint_script_test(Conditions.AgreeWithCompleteDesigns hide_and_seek.py ${program} 1 2 LABELS draws)
chokepoint_script_test(Conditions.AgreeWithFurtherCompleteDesigns hide_and_seek.py ${program} 3 10 LABELS extended)

chokepoint_script_test(FastSearch.AgreesWithTheExhaustiveOne fast_and_exhaustive.py ${program} 1 0
  ${CMAKE_CURRENT_SOURCE_DIR}/tight_shop.yaml LABELS draws COST 100)
chokepoint_script_test(FastSearch.AgreesWithTheExhaustiveOneInFurtherDraws fast_and_exhaustive.py ${program} 1 4
  ${PROJECT_SOURCE_DIR}/lab/bench/designs/clinic.yaml LABELS extended)  # so costly that its JSON is abridged too

chokepoint_script_test(Laws.EachCommandGivesOneVerdict one_verdict_test.py SHARES_RUNS LABELS draws further)
chokepoint_script_test(Laws.TheBetterDesignStaysTheSame choice_laws.py ${program} 0 2 LABELS draws)
chokepoint_script_test(Laws.TheBetterDesignStaysTheSameInFurtherDraws choice_laws.py ${program} 2 18 LABELS extended)
chokepoint_script_test(Laws.ALimitIsThatOfTryingEveryValue limit_laws.py ${program} 0 4 LABELS draws)
chokepoint_script_test(Laws.ALimitIsThatOfTryingEveryValueInFurtherDraws limit_laws.py ${program} 4 196 LABELS extended)
chokepoint_script_test(Laws.CompareConfirmsRemedies remedy_laws.py ${program} 0 2 LABELS draws)
chokepoint_script_test(Laws.CompareConfirmsRemediesInFurtherDraws remedy_laws.py ${program} 2 28 LABELS extended)
chokepoint_script_test(Laws.TheYearlySumMatchesClosedForms register_laws.py ${program} 0 3 LABELS draws)
chokepoint_script_test(Laws.TheYearlySumMatchesClosedFormsInFurtherDraws register_laws.py ${program} 3 27 LABELS extended)
chokepoint_script_test(Laws.AllFormatsStateTheSameResult screen_laws.py SHARES_RUNS LABELS draws further)
chokepoint_script_test(Laws.HoldsIsNoLuck luck.py ${program} 0 5 LABELS draws)
chokepoint_script_test(Laws.HoldsIsNoLuckInFurtherDraws luck.py ${program} 100 100 LABELS extended)
chokepoint_script_test(Conditions.HoldWhenTheyAreFollowed followed_conditions.py ${program} 0 1 LABELS draws)
chokepoint_script_test(Conditions.HoldWhenTheyAreFollowedInFurtherDraws followed_conditions.py ${program} 1 12 LABELS extended)
