scenario: backlog
about: 4 gunicorn workers get three times the load, and serve their backlog after the clients have left.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  app: {takes: 50ms..150ms, capacity: 40/s, queue_limit: 2048}
capabilities:
  read: {needs: app}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
