# A deep check also calls a need that only buying has. When that is slow, browsing fails too.
scenario: deep-check-of-one-endpoint
horizon: 5min
components:
  web: {health_check: {every: 1s, timeout: 1s, deep: true}, needs: [payment: {only_for: buy, timeout: 5s}]}
  payment: {replicas: 1}
capabilities: {browse: web, buy: web}
users: {people: {rate: 20/s, uses: [browse, buy]}}
faults: {late: {at: 1min, for: 1min, slow: payment, by: 1500ms}}
expect: {all-removed: {outage: browse, is: 54s..60s}}
