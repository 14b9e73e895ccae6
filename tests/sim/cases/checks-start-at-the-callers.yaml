# A round trip from the slow zone takes 1.4 s, and checks wait 1 s. The proxy there ejects both healthy gateways. A proxy
# elsewhere keeps its own.
scenario: checks-start-at-the-callers
horizon: 10min
places: [edge, other, zone-a, zone-b]
types:
  gateway: {in: [zone-a, zone-b], replicas: 2, health_check: {every: 2s, timeout: 1s, misses: 1}}
components:
  proxy: {in: edge, replicas: 1, needs: {ejected: {timeout: 30s}}}
  second-proxy: {in: other, replicas: 1, needs: {kept: {timeout: 30s}}}
  ejected: {type: gateway}
  kept: {type: gateway}
capabilities: {trade: proxy, quote: second-proxy}
users: {people: {rate: 20/s, uses: [trade, quote], patience: 30s}}
faults: {slow-zone: {at: 1min, for: 2min, slow: edge, by: 700ms}}
expect:
  no-upstreams: {outage: trade, is: 112s..126s}
  unharmed: {outage: quote, is: 0s}
