scenario: flapping-replica
about: HAProxy (observe layer7, on-error mark-down) has two replicas, and needs both. One answers with errors, but passes its checks, so it keeps returning.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app:
    replicas: 2
    takes: 100ms..300ms
    threads: 4
    backlog: 2048
    health_check: {every: 4s, misses: 3, timeout: 2s, queued: true}  # HAProxy waits 2 s after a check has timed out
    ejects: {after: 10, for: 4s, takes_out: 100%}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 28/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, failing: app/0}
