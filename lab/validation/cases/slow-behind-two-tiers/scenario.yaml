scenario: slow-behind-two-tiers
about: 8 gunicorn workers call a service, which queries PostgreSQL. Queries take twenty times as long, so pages without a query stop too.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  api: {takes: 25ms..75ms, threads: 8, backlog: 2048, timeout: 30s, needs: {accounts: {only_for: login}}}
  accounts: {takes: 10ms..30ms, threads: 200, backlog: 3048, timeout: 10min, needs: db}
  db: {type: database, takes: 25ms..75ms}
capabilities:
  browse: {needs: api}
  login: {needs: api}
users:
  clients: {rate: 30/s, uses: [browse, login], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: db, by: 20x}
