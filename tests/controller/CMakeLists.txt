pkg_check_modules(HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)
find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)

# Each test starts its own servers, behind certificates that it makes.
chokepoint_test_program(chokepoint::game_days chokepoint::health chokepoint_cli_testing
  nlohmann_json::nlohmann_json OpenSSL::Crypto PkgConfig::HTTPLIB Threads::Threads)
chokepoint_test_options(cluster/* fuzz/* gate/* identity/* pki/* probes/* record/* registry/* run/* LABELS unit)
chokepoint_test_options(run/game_day_test.cpp store/* LABELS e2e PROCESSORS 2)
chokepoint_test_options(api/* http/* LABELS e2e PROCESSORS 1)
chokepoint_test_options(gate/* PROCESSORS 1)
chokepoint_test_options(
  *Probe*.DoesNotWaitFor*
  AGameDay.GoesOnInItsOwnTimeThoughTheClockWasSetBetweenTwoLives
  AGameDay.HoldsWhenWhatHappensIsWhatWasPredicted
  AGameDay.RenewsWhatItWantsToLast
  AGameDay.SaysWhatHappenedInItsRecordInTheScenariosTime
  Attending.EndsForWhoeverSaysNothing
  Attending.EndsSoonAfterTheCertificateEnds
  Attending.EndsSoonAfterTheCertificateIsRevoked
  CommandProbe.IsNotHeldByOutputWithoutEnd
  CommandProbe.KillsItWithItsChildrenAtTheTimeout
  CommandProbe.KillsWhatIgnoresBeingAsked
  HttpProbeOfStrangers.IsBounded*
  Prober.StopsWhileItWaits
  TcpProbe.IsBadForANameThatNobodyHas
  ALONE)
chokepoint_test_options(
  AGameDayOfAgentsThatSayAnything.OrdersEachFaultOnceAndComesToAnEnd
  LABELS long)
add_subdirectory(fuzz)
