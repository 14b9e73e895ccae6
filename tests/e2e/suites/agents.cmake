# Agents and their proxy, on real hosts, containers and servers.
chokepoint_script_test(ZoneLoss.AZoneGoesDarkAndComesBackWhoeverDies zone_loss_test.py ${bin} LABELS system apt-staging)
chokepoint_script_test(Guest.DelaysByNetemAndChangesControlGroupsOfVersionTwo guest_test.py ${bin}
  LABELS system slow apt-guest PROCESSORS 5 COST 100 RESOURCE_LOCK one-row)
chokepoint_script_test(Lab.HasFaultsOnFilesAndPacketsForEverybody lab_test.py ${bin} LABELS root PROCESSORS 1)
chokepoint_script_test(RealServers.AnswerLateOrNotAtAllAndAreWholeAfterwards real_servers_test.py ${bin}
  LABELS system slow apt-databases apt-staging)
chokepoint_script_test(PooledClients.AreReachedByFaultsOnServicesAndByNoOthers pooled_clients_test.py ${bin}
  LABELS system slow apt-databases apt-staging PROCESSORS 1)
chokepoint_script_test(Compose.ContainersFailAndRecover compose_test.py ${bin}
  LABELS system slow apt-compose PROCESSORS 1 COST 200 RESOURCE_LOCK one-row)
chokepoint_script_test(Pods.ContainersFailAndRecover pods_test.py ${bin}
  LABELS system slow apt-compose apt-kubernetes apt-pods PROCESSORS 1 COST 200 RESOURCE_LOCK other-row)
chokepoint_script_test(Proxy.PassesSparedTrafficByteForByte proxy_bytes_test.py LABELS long PROCESSORS 2)
chokepoint_script_test(Proxy.ChangesNothingForRealServersAndClients proxy_servers_test.py
  LABELS long apt-proxy PROCESSORS 2)
set_property(TEST Proxy.PassesSparedTrafficByteForByte Proxy.ChangesNothingForRealServersAndClients APPEND PROPERTY
  ENVIRONMENT CHOKEPOINT_PROXY=$<TARGET_FILE:chokepoint-proxy> SANITIZED=${CHOKEPOINT_SANITIZE})
