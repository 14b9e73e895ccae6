include(baseline/tests.cmake)
include(plan/tests.cmake)
include(compare/tests.cmake)
include(measure/tests.cmake)
