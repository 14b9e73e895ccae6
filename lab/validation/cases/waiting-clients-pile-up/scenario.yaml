scenario: waiting-clients-pile-up
about: 24 clients each wait for their answer, and then for 0.7 s. One of three replicas behind HAProxy (round robin) takes six times as long.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, threads: 2, backlog: 2048, balance: round_robin, health_check: 1h}
capabilities:
  read: {needs: proxy}
users:
  testers: {clients: 24, think: 700ms, uses: read, patience: 10s}
faults:
  trouble: {at: 20s, for: 30s, slow: app/0, by: 6x}
