# The CDN hides the lost shard from page views, and not from purchases.
scenario: uncached-capability-loses-its-shard
horizon: 30min
components:
  edge: {type: cdn, hits: 95%, ttl: 1000h, hits_for: [browse], needs: db}
  db: {replicas: 4, shard_size: 1, startup: 0s}
capabilities: {browse: edge, buy: edge}
users: {shoppers: {rate: 100/s, uses: {browse: 80%, buy: 20%}}}
faults: {crash: {at: 5min, for: 10min, down: db/0}}
expect:
  buy: {shard_outage: buy, is: 590s..610s}
  browse: {shard_outage: browse, is: 0s}
