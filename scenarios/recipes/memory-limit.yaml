# A memory limit. `crashes_above` is the memory of a replica divided by the memory of a request. A slow need makes
# requests pile up.
scenario: memory-limit
horizon: 5min
components:
  web: {replicas: 1, startup: 3s, crashes_above: 30, needs: [payment: {only_for: buy, timeout: 10s}]}
  payment: {replicas: 1}
capabilities: {browse: web, buy: web}
users: {people: {rate: 30/s, uses: [browse, buy]}}
faults: {late: {at: 1min, for: 2min, slow: payment, by: 3s}}
expect: {browsing-fails-too: {failed: browse, is: 900..1400}}
