# Other work keeps the first provider's answers minutes late. Its checks time out after 2 s, so orders move to the idle
# second one, as they do with `slow: first`.
scenario: overloaded-alternative
horizon: 40min
components:
  web: {needs: payment}
  payment: {one_of: [first, second]}
  first: {replicas: 1, capacity: 20/s}
  second: {}
capabilities: {order: web, export: first}
users:
  buyers: {rate: 5/s, uses: order}
  jobs: {rate: 2/s, uses: export}
faults:
  flood: {at: 5min, for: 30min, busy: jobs, by: 50x}
expect:
  moves-over: {outage: order, is: ..3min}
