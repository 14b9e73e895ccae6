scenario: frozen-redis-node
about: Node.js reads Redis through node-redis with its defaults, and falls back on any error. Redis gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 1ms, timeout: 10min, needs: cache}
  cache: {type: cache, takes: 1ms, hits: 90%, warm_up: 10s, timeout: 10min, needs: store}
  store: {takes: 50ms..150ms, threads: 200, backlog: 3048}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: cache, frozen: true}
