scenario: backlog-threads
about: The runs of backlog, with the workers written as `threads` instead of `capacity`.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  app: {takes: 50ms..150ms, threads: 4, backlog: 2048}
capabilities:
  read: {needs: app}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
