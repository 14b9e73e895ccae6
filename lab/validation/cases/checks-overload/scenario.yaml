scenario: checks-overload
about: HAProxy checks three replicas over HTTP. With twice the load, the checks wait behind the requests.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app: {replicas: 3, takes: 100ms..300ms, capacity: 20/s, queue_limit: 2048, balance: round_robin, health_check: {every: 2s, misses: 3, timeout: 1s, hits: 2, queued: true}}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 40/s, uses: read, patience: 15s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 2x}
