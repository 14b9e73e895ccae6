scenario: retry-storm
about: A backup makes a shop slow for one minute. Then its users retry so often that it never recovers.
horizon: 1h
components:
  shop: {replicas: 1, capacity: 100/s, takes: 10ms}
capabilities:
  buy: {needs: shop, title: buying}
users:
  shoppers: {rate: 40/s, uses: buy, patience: 1s, retries: 3}
faults:
  backup: {at: 10min, for: 1min, slow: shop, by: 5x}
expect:
  never-recovers: {outage: buy, is: 49min..}
variants:
  backoff: # as many requests, only later
    users: {shoppers: {retries: {attempts: 3, backoff: 1s, jitter: 100%}}}
  one-retry:
    users: {shoppers: {retries: 1}}
    expect: &recovers {never-recovers: null, recovers: {outage: buy, is: ..5min}}
  shedding: # refuse at once what would wait too long
    components: {shop: {shed_above: 500ms}}
    expect: *recovers
