scenario: pinned-after-crash
about: Six gRPC connections pass HAProxy (mode tcp) to three replicas, and all three are needed. One is killed, and returns without connections.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 200, needs: [stock: {timeout: 2s, connections: 6}]}
  stock: {replicas: 3, takes: 125ms..375ms, threads: 3, shed_above: 2s, health_check: {every: 2s, misses: 3, hits: 2, timeout: 2s}}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 28/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: stock/0}
