# It fills in six of the ten minutes in which it takes over.
scenario: queue-counts-each-fallback-request-once
horizon: 30min
components:
  web: {one_of: {a: 50%, b: 50%}}
  a: {one_of: [db, jobs]}
  b: {one_of: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {full_after: 6min}, needs: worker}
  worker: {needs: db}
capabilities: {order: web}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: db}}
expect: {computed: {outage: order, is: 230s..270s}}
