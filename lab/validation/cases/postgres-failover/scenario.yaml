scenario: postgres-failover
about: PostgreSQL crashes. Monit (every 5 s, 3 misses) promotes the streaming standby, and libpq finds it.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b]
components:
  web: {takes: 25ms..75ms, threads: 8, backlog: 2048, timeout: 10min, needs: db}
  db: {type: database, in: a, takes: 50ms..150ms, health_check: {every: 5s, misses: 3, timeout: 1s}, standby: {in: b, takes: 500ms}}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 20/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, down: db}
