# The four strategies are those of AWS's whitepaper "Disaster Recovery of Workloads on AWS: Recovery in the Cloud".
# The shop and all its numbers are made up.
#
#   chokepoint search recovery --variant base --variant pilot-light --variant warm-standby --variant active-active
scenario: recovery
about: A shop prepares for the loss of its region in four ways. The base has only a backup.
places: [east/zone-a, east/zone-b, west/zone-a, west/zone-b]
components:
  web: {in: east, replicas: 8, capacity: 100/s, needs: db}
  db:
    type: database
    in: east
    replicas: 2
    writes: 20%
    capacity: 1000/s
    data: 1500GB # a copy takes 8 minutes
    backup: 24h
    startup: 2min
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 1h, rpo: 5min}, title: ordering}
users:
  customers: {rate: 300/s, uses: order}
faults:
  east-lost: {every: 5y, for: 12h, down: east}
  table-dropped: {every: 5y, destroyed: db}
teams:
  on-call: # builds everything anew in the other region
    watches: {down: order}
    detection: 15min
    runbook:
      deploy: {takes: 25min, scale: web, by: 8, in: west}
      restore: {takes: 4h, rebuild: db, in: west}
  database-admins: # no replica helps against a dropped table, so every strategy needs them
    watches: {destroyed: db}
    detection: 15min
    runbook:
      restore: {takes: 4h, rebuild: db}
variants:
  pilot-light: # the data is in west already, and the servers are off
    components:
      db: {standby: {in: west, automatic: false, behind: 1min, takes: 5min}}
    teams:
      on-call: {runbook: {restore: null, promote: {takes: 10min, promote: db}}}
  warm-standby: # a small copy of everything runs in west, and grows when it takes over
    components:
      dns: {type: dns, ttl: 1min, one_of: [web, web-west]}
      web-west: {in: west, replicas: 2..8, capacity: 100/s, shed_above: 500ms, needs: db}
      db: {standby: {in: west, behind: 5s, takes: 3min}}
    capabilities: {order: {needs: dns}}
    teams: {on-call: null}
  active-active: # both regions serve users, and each can carry all of them; the lag between the databases is left out
    components:
      dns: {type: dns, ttl: 20s, one_of: [web: 60%, web-west: 40%]}
      web-west: {in: west, replicas: 8, capacity: 100/s, needs: db-west}
      db-west: {type: database, in: west, replicas: 2, writes: 20%, capacity: 1000/s, data: 1500GB, backup: 24h, startup: 2min}
    capabilities: {order: {needs: dns}}
    faults: {table-dropped: {destroyed: [db, db-west]}}
    teams:
      on-call: null
      database-admins: {runbook: {restore-west: {takes: 4h, rebuild: db-west}}}
