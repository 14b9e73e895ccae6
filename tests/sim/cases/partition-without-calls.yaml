# A cut also stops renewals, starts, deliveries and synchronous replication.
scenario: partition-without-calls
horizon: 2h
places: [a, b]
components:
  web: {in: a, needs: names}
  names: {type: dns, in: b, ttl: 2min}
  job: {in: a, needs: [registry: {only_for: startup}]}
  registry: {in: b}
  log: {type: queue, in: a, needs: sink}
  sink: {in: b}
  db: {type: database, in: a, standby: {in: b, sync: true}}
capabilities: {resolve: web, write: db}
faults:
  split: {at: 10min, for: 30min, cut_off: a, towards: b}
  crash: {at: 15min, for: 1min, down: job}
expect:
  renewals: {outage: resolve, is: 28min..30min}
  starts: {downtime: job, is: 26min}
  deliveries: {lag_peak: log, is: 29min..31min}
  replication: {outage: write, is: 29min..31min}
