# Each request sends its message before it fails, so the queue is full from minute 3 to minute 12.
scenario: queue-keeps-messages-of-later-failures
horizon: 20min
components:
  web: {needs: [jobs, db]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {rate: 100/s, uses: order}}
faults:
  errors: {at: 1min, for: 5min, down: db}
  loss: {at: 2min, for: 10min, down: worker}
expect: {full: {outage: send, is: 535s..545s}}
