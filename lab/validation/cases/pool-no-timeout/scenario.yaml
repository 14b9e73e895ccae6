scenario: pool-no-timeout
about: gunicorn with 64 threads shares 5 PgBouncer connections. Queries take four times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 64, backlog: 3048, needs: [db: {only_for: buy, timeout: 10min}]}
  db: {takes: 50ms..150ms, capacity: 50/s, shed_above: 120s}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 50/s, uses: {browse: 40%, buy: 60%}, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: db, by: 4x}
