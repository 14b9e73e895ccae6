scenario: reconnect-backoff
about: The only gRPC server is killed. The four channels of its caller wait 1.6 times as long after each refused connection, as by default.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 50, needs: [channel: {timeout: 2s}]}
  # A channel is written as a process that restarts until its server is back.
  channel: {takes: 1ms, timeout: 2s, halts_after: 0s, startup: 0s, restart_backoff: {first: 1s, factor: 1.6x, max: 2min}, needs: stock}
  stock: {takes: 25ms..75ms, threads: 20}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: stock}
