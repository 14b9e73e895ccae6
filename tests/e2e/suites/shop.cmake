# Real servers with connection pools: a false belief is missed, and a fault that reaches nobody is not exercised.
add_test(NAME Shop.MissesAWrongModelAndAdmitsAnUnusedPort
  COMMAND /usr/bin/python3 ${PROJECT_SOURCE_DIR}/lab/staging/shop/play.py --bin ${PROJECT_BINARY_DIR}/bin --on hosts
          wrong-model unused-port)
set_tests_properties(Shop.MissesAWrongModelAndAdmitsAnUnusedPort PROPERTIES
  COST 100 PROCESSORS 2 LABELS "e2e;slow;system;apt-staging;apt-compose;apt-prometheus" TIMEOUT 400)
# A third-party application: the search finds the size at which its settings stop it.
add_test(NAME Wiki.FindsTheSizeLimitOfItsSettings
  COMMAND unshare --pid --fork --kill-child --mount-proc
          /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/wiki_test.py ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(Wiki.FindsTheSizeLimitOfItsSettings PROPERTIES
  COST 100 PROCESSORS 2 LABELS "e2e;slow;system;apt-wiki" TIMEOUT 400)
