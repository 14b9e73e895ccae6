# The origin is down for 10 minutes. The CDN answers nine of ten page views, and no purchase.
scenario: cache-answers-only-what-it-may
horizon: 30min
components:
  edge: {type: cdn, hits: 90%, ttl: 1000h, hits_for: [browse], needs: web}
  web: {startup: 0s, health_check: {every: 1s}}
capabilities: {browse: edge, buy: edge}
users: {shoppers: {rate: 100/s, uses: {browse: 80%, buy: 20%}}}
faults: {crash: {at: 5min, for: 10min, down: web}}
expect:
  browse: {lost_time: browse, is: 55s..66s}
  buy: {lost_time: buy, is: 595s..610s}
