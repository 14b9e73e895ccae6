# Shuffle sharding. Without `one_of`, each replica is a shard. With f of n shards lost, the share C(f, K) / C(n, K) of
# the users has none of its K shards left. Health checks and retries move a user only among its own shards.
# All calls of one request use the same shards. A user's shards at two components are independent; to align them, put
# both inside a cell. A lost shard of a cache with `fail_open` turns its hits into misses.
scenario: shuffle-sharding
components:
  web: {needs: store, retries: 1}
  store: {replicas: 8, shard_size: 2}
capabilities: {buy: web}
users: {people: {rate: 40/s, uses: buy}}
faults: {loss: {at: 10min, for: 1h, down: [store/0, store/1]}}
expect: {one-in-28: {users_hit: buy, is: 3.5%..3.6%}}
