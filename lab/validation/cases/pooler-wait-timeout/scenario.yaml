scenario: pooler-wait-timeout
about: PgBouncer (4 connections, query_wait_timeout 1) serves buy, which shares 20 threads with browse. Queries take five times as long.
horizon: 110s
components:
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 20, needs: [pool: {only_for: buy, timeout: 10min}]}
  # PgBouncer looks for expired waits only from time to time.
  pool: {replicas: 1, takes: between 200us and 5ms, threads: 4, backlog: 2048, shed_above: 1s..1500ms, timeout: 10min, needs: db}
  db: {replicas: 1, takes: 50ms..150ms, threads: 100}
capabilities:
  browse: {needs: web, slo: {target: 99.9%, rto: 10s}}
  buy: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 30/s, uses: [browse, buy], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: db, by: 5x}
