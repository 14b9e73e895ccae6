scenario: cluster-failover
about: Redis Cluster (three primaries with a replica each, node timeout 5 s, no full coverage) loses a primary. redis-py retries for 3 s, in 12 threads.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b]
components:
  web:
    takes: 25ms..75ms
    threads: 12
    backlog: 2048
    timeout: 1s
    retries: {attempts: 12, backoff: 250ms, factor: 1x}
    needs: cluster
  cluster: {one_of: [shard0, shard1, shard2], shard_size: 1}
  shard0: {takes: 1ms, in: a}
  shard1: {takes: 1ms, in: a}
  shard2:
    takes: 1ms
    in: a
    health_check: {every: 1s, misses: 6}  # the node timeout, and a second until the others agree
    standby: {in: b, takes: 500ms..1s}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 30/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: shard2}
