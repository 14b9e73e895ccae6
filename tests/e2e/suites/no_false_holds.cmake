# No single fault fails in `run` and passes the review.
set(no_false_holds /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/no_false_holds.py $<TARGET_FILE:chokepoint>)
add_test(NAME Review.MissesNoFaultThatRunFails COMMAND ${no_false_holds} 3 2 60)
set_tests_properties(Review.MissesNoFaultThatRunFails PROPERTIES LABELS e2e TIMEOUT 600)

add_test(NAME Review.MissesNoFaultOfDrawnDesigns COMMAND ${no_false_holds} 0 22 1000)
add_test(NAME Review.MissesNoFaultOfTheLibrary COMMAND ${no_false_holds} 0 0 60
  starter first shop card-payments invoices retry-storm recovery recovery:warm-standby recovery:active-active
  exchange may-2026 kelp drift bybit cloudflare dynamodb many-venues)
set_tests_properties(Review.MissesNoFaultOfDrawnDesigns Review.MissesNoFaultOfTheLibrary PROPERTIES TIMEOUT 3600)
chokepoint_long(EXTENDED Review.MissesNoFaultOfDrawnDesigns Review.MissesNoFaultOfTheLibrary)
