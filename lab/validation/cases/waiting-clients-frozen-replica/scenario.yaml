scenario: waiting-clients-frozen-replica
about: 24 clients each wait up to 5 s for their answer, and then for 0.7 s. Caddy checks three replicas every 10 s (timeout 5 s). One gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 10min, needs: app}
  app:
    replicas: 3
    takes: 50ms..150ms
    threads: 4
    backlog: 2048
    health_check: {every: 10s, misses: 1, timeout: 5s, queued: true}
capabilities:
  read: {needs: proxy}
users:
  clients: {clients: 24, think: 700ms, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0, frozen: true}
