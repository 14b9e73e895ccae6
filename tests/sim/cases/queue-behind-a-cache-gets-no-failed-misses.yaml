# 20 messages per second come from minute 10 on, so it is full at minute 15.
scenario: queue-behind-a-cache-gets-no-failed-misses
horizon: 30min
components:
  web: {hits: 80%, ttl: 30d, needs: [db, jobs]}
  db: {}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s}}
faults:
  errors: {at: 1min, for: 9min, failing: db}
  loss: {at: 5min, for: 25min, down: worker}
expect:
  stopped: {outage: send, is: 885s..915s}
