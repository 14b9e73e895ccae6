scenario: partition-database
about: Nothing passes between 8 gunicorn workers and PostgreSQL. Queries have no timeout.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b]
components:
  web: {in: a, takes: 25ms..75ms, threads: 8, backlog: 2048, needs: [db: {only_for: buy, timeout: 10min}]}
  db: {in: b, type: database, takes: 50ms..150ms}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 30/s, uses: {browse: 50%, buy: 50%}, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: a, towards: b}
