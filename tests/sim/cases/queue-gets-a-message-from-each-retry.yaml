# Three attempts leave 300 messages per second, so it is full after 100 s, within a tenth.
scenario: queue-gets-a-message-from-each-retry
horizon: 30min
components:
  web: {needs: [jobs, db]}
  db: {}
  jobs: {type: queue, queue: {max_length: 30000, catches_up: 10x}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s, retries: 2}}
faults:
  errors: {at: 1min, for: 29min, failing: db}
  loss: {at: 5min, for: 25min, down: worker}
expect:
  stopped: {outage: send, is: 1385s..1410s}
