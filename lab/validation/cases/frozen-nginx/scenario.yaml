scenario: frozen-nginx
about: nginx (passive checks, proxy_read_timeout 1s) has three replicas. One gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 1s, retries: 2, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, capacity: 40/s, queue_limit: 2048, balance: round_robin, health_check: {every: 1s, misses: 1, timeout: 1s}}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 45/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0}
