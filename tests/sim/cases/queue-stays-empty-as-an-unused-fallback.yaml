# No message comes, so none waits.
scenario: queue-stays-empty-as-an-unused-fallback
horizon: 30min
components:
  web: {one_of: [db, jobs]}
  db: {}
  jobs: {type: queue, queue: {max_length: 30000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s}}
faults:
  loss: {at: 5min, for: 25min, down: worker}
expect:
  idle: {lag_peak: jobs, is: ..0s}
