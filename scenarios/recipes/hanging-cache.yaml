# A hanging cache, such as memcached or Redis, whose errors count as misses. `bypass_after` is the timeout of the
# cache's client; double it if the client also tries to store the answer. The caller's `timeout` covers that wait and
# the call to the store.
# Every request waits, unless `ejects` removes the replica. A single replica needs `takes_out: 100%` for that.
# Other setups:
# - Keys that never move: `shard_size: 1` and `health_check: {disabled: true}`.
# - Redis Sentinel: a `standby`. `every` times `misses` of its checks is `down-after-milliseconds`.
# - The failover of Redis Cluster: a `standby`. A real cluster took over 3 s after `cluster-node-timeout`.
# - Redis Cluster with `cluster-require-full-coverage`: callers also need the component
#   `coverage: {ttl: 6s, renew: 500ms, startup: 0s, needs: [store: {share: 100%}]}`. Its `ttl` is the time to declare
#   a node failed.
scenario: hanging-cache
horizon: 5min
components:
  web: {replicas: 1, threads: 8, timeout: 1500ms, needs: cache}
  cache: {type: cache, bypass_after: 500ms, needs: store}
  store: {replicas: 1, takes: 20ms}
capabilities: {read: web}
users: {people: {rate: 30/s, uses: read, patience: 3s}}
faults: {stop: {at: 1min, for: 1min, cut_off: cache, frozen: true}}
expect: {threads-run-out: {outage: read, is: 50s..70s}}
