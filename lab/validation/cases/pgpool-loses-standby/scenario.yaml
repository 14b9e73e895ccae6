scenario: pgpool-loses-standby
about: Each new session of Pgpool-II (a check every 5 s, 3 retries after 4 s each, no failover on errors) connects to the primary and the standby. The standby crashes.
horizon: 110s
places: {a: {}, b: {}}
components:
  web: {replicas: 1, in: a, takes: 25ms..75ms, threads: 12, backlog: 2048, timeout: 10min, needs: pool}
  pool: {replicas: 1, in: a, takes: between 1ms and 20ms, threads: 16, backlog: 32, timeout: 10min, needs: db}
  # Sessions need both servers until the standby is detached. So the pair is written as a server, and the primary alone as its standby.
  db:
    replicas: 1
    in: a
    takes: 25ms..75ms
    threads: 100
    startup: between 300ms and 3s
    health_check: {every: 5s, misses: 1, timeout: 20s}
    standby: {in: b, takes: between 12s and 14s}  # three retries, and the restart of Pgpool's processes
capabilities:
  read: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 12/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: db}
