scenario: memory-cascade
about: Three Node.js replicas (heap of 64 MB) behind HAProxy hold 2 MB for each request of 1.8 s. One is killed. A crashed process is back after 3 s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 50s, retries: {attempts: 3, errors: false}, needs: app}
  app:
    replicas: 3
    takes: 900ms..2700ms
    startup: 3s
    crashes_above: 30
    balance: round_robin
    health_check: {every: 2s, misses: 3, hits: 2, timeout: 2s}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 30/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, down: app/0}
