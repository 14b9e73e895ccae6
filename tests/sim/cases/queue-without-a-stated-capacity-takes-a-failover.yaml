# The inflow of qb rises fivefold, and nothing says that wa or wb has a limit.
scenario: queue-without-a-stated-capacity-takes-a-failover
horizon: 30min
components:
  web: {one_of: {a: 80%, b: 20%}}
  a: {needs: qa}
  b: {needs: qb}
  qa: {type: queue, queue: {max_length: 10000}, needs: wa}
  qb: {type: queue, queue: {max_length: 10000}, needs: wb}
  wa: {}
  wb: {}
capabilities: {order: web}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: a}}
expect: {computed: {lag_peak: qb, is: ..0s}}
