scenario: slow-replica-round-robin
about: nginx (round robin) has three replicas with 4 workers each. One takes five times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, retries: 2, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, capacity: 40/s, queue_limit: 2048, balance: round_robin}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 60/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: app/0, by: 5x}
