scenario: slow-replica-leastconn
about: HAProxy (leastconn) has three replicas. One takes twenty times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, threads: 4, backlog: 2048, balance: least_conn, health_check: 1h}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 60/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: app/0, by: 20x}
