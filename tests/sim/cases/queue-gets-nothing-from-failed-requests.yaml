# Messages come only from minute 6 on, so the queue is full from minute 7 to minute 12.
scenario: queue-gets-nothing-from-failed-requests
horizon: 20min
components:
  web: {needs: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {rate: 100/s, uses: order}}
faults:
  errors: {at: 1min, for: 5min, down: db}
  loss: {at: 2min, for: 10min, down: worker}
expect: {full: {outage: send, is: 290s..305s}}
