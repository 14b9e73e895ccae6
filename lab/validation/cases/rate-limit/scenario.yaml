scenario: rate-limit
about: nginx (limit_req 30r/s, burst=20 nodelay) gets four times the load.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, rate_limit: {rate: 30/s, burst: 20}, needs: app}
  app: {takes: 50ms..150ms, threads: 50}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 4x}
