scenario: failing-replica-leastconn
about: HAProxy (leastconn) has three replicas. One answers with errors at once.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, capacity: 40/s, queue_limit: 2048, balance: least_conn}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 60/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, failing: app/0}
