scenario: pinned-to-slow-replica
about: Each of 9 threads keeps one connection through HAProxy (mode tcp) to one of three replicas. One replica takes ten times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 9, needs: [stock: {timeout: 3s}]}
  # Not `connections`, which carry equal shares: a thread that waits takes no further request.
  stock: {replicas: 3, takes: 50ms..150ms, threads: 8, balance: least_conn, health_check: {disabled: true}}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: stock/0, by: 10x}
