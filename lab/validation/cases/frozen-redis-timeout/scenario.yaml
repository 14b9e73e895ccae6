scenario: frozen-redis-timeout
about: gunicorn reads Redis through redis-py (socket_timeout 0.5 s), and falls back after a timeout. Redis gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 10ms..30ms, threads: 50, backlog: 3048, timeout: 500ms, needs: cache}
  cache: {type: cache, takes: 1ms, hits: 90%, warm_up: 10s, timeout: 10min, needs: store}
  store: {takes: 50ms..150ms, threads: 200, backlog: 3048}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: cache, frozen: true}
