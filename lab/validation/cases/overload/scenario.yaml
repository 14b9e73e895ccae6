scenario: overload
about: HAProxy (maxconn 4, timeout queue 500ms) protects 4 gunicorn workers from three times the load.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app: {takes: 50ms..150ms, capacity: 40/s, shed_above: 500ms}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 25/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
