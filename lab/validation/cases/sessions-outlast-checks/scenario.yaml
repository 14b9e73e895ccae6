scenario: sessions-outlast-checks
about: Each of 8 threads keeps a session through HAProxy (checks every 2 s, timeout server 20s) to one of two PostgreSQL servers. Nothing reaches one of them. Queries have no timeout.
horizon: 110s
components:
  # The checks remove the server only for new sessions. The others end with HAProxy's timeout.
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 8, needs: [db: {timeout: 20s, leaves_after: 6s..20s}]}
  db: {replicas: 2, takes: 50ms..150ms, threads: 100, balance: least_conn, health_check: {every: 4s, misses: 3, hits: 2, timeout: 2s}}
capabilities:
  read: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: db/1}
