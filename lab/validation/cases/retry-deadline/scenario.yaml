scenario: retry-deadline
about: nginx tries each replica for 1 s, and all for 1.5 s. Two of three become 3 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 1s, retries: {attempts: 2, deadline: 1500ms, errors: false, next_replica: true}, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, threads: 100, backlog: 3048, health_check: {disabled: true}}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 30/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, slow: [app/0, app/1], by: 3s}
