# No user gives up, so all 42,000 messages since minute 1 have come by minute 8.
scenario: queue-gets-the-messages-of-retries
horizon: 20min
components:
  web: {needs: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 42000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {rate: 100/s, uses: order, retries: {attempts: 20, backoff: 30s, factor: 1x, backoff_max: 30s}}}
faults:
  errors: {at: 1min, for: 3min, down: db}
  loss: {at: 2min, for: 10min, down: worker}
expect: {full: {until: {down: send}, is: 470s..495s}}
