# It gets all 100 messages per second, so it is full at minute 10.
scenario: queue-gets-the-share-of-a-lost-alternative
horizon: 30min
components:
  web: {one_of: {db: 50%, jobs: 50%}}
  db: {}
  jobs: {type: queue, queue: {max_length: 30000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s}}
faults:
  crash: {at: 1min, for: 29min, down: db}
  loss: {at: 5min, for: 25min, down: worker}
expect:
  stopped: {outage: send, is: 1190s..1210s}
