# At 50 messages per second, the queue is full from minute 4 to minute 12.
scenario: queue-gets-half-of-the-messages
horizon: 20min
components:
  web: {needs: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {rate: 100/s, uses: order}}
faults:
  errors: {at: 1min, for: 15min, failing: db, share: 50%}
  loss: {at: 2min, for: 10min, down: worker}
expect: {full: {outage: send, is: 470s..495s}}
