scenario: cluster-needs-all-shards
about: Redis Cluster (three primaries, node timeout 5 s) stops serving when a shard is missing, as by default. One is killed. redis-py retries for 3 s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web:
    takes: 25ms..75ms
    threads: 200
    needs: [coverage, store: {timeout: 1s, retries: {attempts: 12, backoff: 250ms, factor: 1x}}]
  store: {replicas: 3, shard_size: 1, takes: 1ms, startup: 2s, health_check: {disabled: true}}
  coverage: {ttl: 6s, renew: 500ms, startup: 0s, needs: [store: {share: 100%}]}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 25/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: store/2}
