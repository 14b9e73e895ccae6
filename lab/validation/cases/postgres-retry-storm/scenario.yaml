scenario: postgres-retry-storm
about: Queries wait for one lock in PostgreSQL (max_connections 100), and take three times as long for 10 s. Their caller gives up after 1 s, and retries twice.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 10ms..30ms, threads: 200, backlog: 3048, needs: {db: {timeout: 1s, retries: 2}}}
  db: {type: database, takes: 25ms..75ms, capacity: 20/s}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 12/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 10s, slow: db, by: 3x}
