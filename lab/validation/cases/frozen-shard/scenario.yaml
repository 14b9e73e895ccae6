scenario: frozen-shard
about: gunicorn with 12 threads writes to four Redis shards (timeout 2 s). One gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 12, backlog: 2048, timeout: 2s, needs: store}
  store: {replicas: 4, shard_size: 1, takes: 1ms, health_check: 1h}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 30/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: store/0}
