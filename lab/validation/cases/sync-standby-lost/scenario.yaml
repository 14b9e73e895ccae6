scenario: sync-standby-lost
about: The synchronous standby of PostgreSQL is killed, so commits wait. Only the rare buy writes, and shares 40 threads with browse. Queries have no timeout.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [first, second]
components:
  web: {takes: 25ms..75ms, threads: 40, timeout: 10min, needs: [reads: {only_for: browse}, writes: {only_for: buy}]}
  # One server, written as two, because `writes` cannot name a capability.
  reads: {type: database, in: first, takes: 10ms..30ms}
  writes: {type: database, in: first, takes: 10ms..30ms, startup: 500ms, standby: {in: second, sync: true, automatic: false}}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 30/s, uses: {browse: 90%, buy: 10%}, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: writes/standby}
