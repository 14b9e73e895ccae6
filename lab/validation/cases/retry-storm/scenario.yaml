scenario: retry-storm
about: 4 gunicorn workers are slow for 10 s. Clients retry twice.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  app: {takes: 50ms..150ms, capacity: 40/s, queue_limit: 2048}
capabilities:
  read: {needs: app}
users:
  clients: {rate: 25/s, uses: read, patience: 1s, retries: 2}
faults:
  trouble: {at: 20s, for: 10s, slow: app, by: 3x}
