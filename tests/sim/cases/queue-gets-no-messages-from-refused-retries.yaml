# It is full from minute 6. At minute 15, it delivers twice the demand, so it has room at once.
scenario: queue-gets-no-messages-from-refused-retries
horizon: 30min
components:
  web: {needs: jobs}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web}
users: {people: {uses: order, rate: 100/s, retries: 5}}
faults: {loss: {at: 5min, for: 10min, down: worker}}
expect: {stopped: {lost_time: order, is: 520s..550s}}
