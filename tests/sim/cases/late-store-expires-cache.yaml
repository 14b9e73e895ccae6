# The store answers 60 s late and the cache waits 1 s, so no entry is renewed. After 5 minutes all have expired, as with
# `down: store`.
scenario: late-store-expires-cache
components:
  web: {needs: prices}
  prices: {type: cache, ttl: 5min, needs: store}
  store: {replicas: 1}
capabilities: {order: web}
users: {buyers: {rate: 10/s, uses: order}}
faults:
  stalled: {at: 5min, for: 30min, slow: store, by: 60s}
expect:
  entries-expire: {outage: order, is: 24min..35min}
