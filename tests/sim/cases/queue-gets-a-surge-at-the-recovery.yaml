# The surge fills the queue within three seconds of minute 6.
scenario: queue-gets-a-surge-at-the-recovery
horizon: 30min
components:
  web: {needs: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 3000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 1/s}}
faults:
  loss: {at: 1min, for: 29min, down: worker}
  errors: {at: 1min, for: 5min, failing: db}
  sale: {at: 6min, for: 4s, busy: people, by: 1000x}
expect: {stopped: {outage: send, is: 1425s..1440s}}
