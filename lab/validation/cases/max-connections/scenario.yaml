scenario: max-connections
about: Each request connects to PostgreSQL (max_connections 8). Queries take ten times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 50, backlog: 3048, timeout: 10min, needs: db}
  db: {type: database, takes: 50ms..150ms, threads: 8}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 15/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: db, by: 10x}
