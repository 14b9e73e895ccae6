scenario: breaker-across-shards
about: One breaker, which opens for 5 s after 5 failures in a row, guards the calls to two Redis shards. One is killed.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 16, backlog: 2048, timeout: 1s, breaker: {after: 5, cool_down: 5s}, needs: store}
  store: {replicas: 2, shard_size: 1, takes: 1ms, startup: 100ms, health_check: {disabled: true}}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 30/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: store/0}
