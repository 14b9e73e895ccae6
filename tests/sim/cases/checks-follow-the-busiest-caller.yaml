# The proxy in the slow zone sends all requests, so the view of an idle caller does not keep its gateways in use.
scenario: checks-follow-the-busiest-caller
horizon: 10min
places: [edge, other, a, b]
components:
  proxy: {in: edge, replicas: 1, needs: {gw: {timeout: 30s}}}
  admin: {in: other, replicas: 1, needs: gw}
  gw: {in: [a, b], replicas: 2, health_check: {every: 2s, timeout: 1s, misses: 1}}
capabilities: {trade: proxy}
users: {people: {rate: 20/s, uses: trade, patience: 30s}}
faults: {slow-zone: {at: 1min, for: 2min, slow: edge, by: 700ms}}
expect:
  no-upstreams: {outage: trade, is: 112s..126s}
