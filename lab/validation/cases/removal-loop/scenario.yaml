scenario: removal-loop
about: Three replicas get twice the load. HAProxy removes those that miss their HTTP checks, and they keep their backlogs.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app:
    replicas: 3
    takes: 100ms..300ms
    threads: 4
    backlog: 2048
    health_check: {every: 3s, misses: 3, timeout: 1s, queued: true}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 48/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 2x}
