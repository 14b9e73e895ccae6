# `run` reproduces each statement of a first screen.
set(witnesses /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/witnesses.py $<TARGET_FILE:chokepoint>)
add_test(NAME Review.SaysWhatRunReproduces COMMAND ${witnesses} 0 5 first retry-storm)
set_tests_properties(Review.SaysWhatRunReproduces PROPERTIES LABELS "e2e;apt-python" TIMEOUT 600)

add_test(NAME Review.SaysWhatRunReproducesForDrawnDesigns COMMAND ${witnesses} 5 20)
add_test(NAME Review.SaysWhatRunReproducesForTheLibrary COMMAND ${witnesses} 0 0
  starter shop card-payments invoices retry-storm recovery exchange may-2026 kelp drift bybit cloudflare dynamodb many-venues)
set_tests_properties(Review.SaysWhatRunReproducesForDrawnDesigns Review.SaysWhatRunReproducesForTheLibrary PROPERTIES
  LABELS apt-python TIMEOUT 3600)
chokepoint_long(EXTENDED Review.SaysWhatRunReproducesForDrawnDesigns Review.SaysWhatRunReproducesForTheLibrary)
chokepoint_share_runs(Review.SaysWhatRunReproduces Review.SaysWhatRunReproducesForDrawnDesigns
  Review.SaysWhatRunReproducesForTheLibrary)

add_test(NAME Review.NamesTheLinesThatCauseTheHarm COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/first_screen_test.py)
set_tests_properties(Review.NamesTheLinesThatCauseTheHarm PROPERTIES
  LABELS e2e TIMEOUT 900 ENVIRONMENT "CHOKEPOINT=$<TARGET_FILE:chokepoint>;PYTHONDONTWRITEBYTECODE=1")
chokepoint_share_runs(Review.NamesTheLinesThatCauseTheHarm)
