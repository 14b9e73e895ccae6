# 60,000 messages are one minute of the inflow.
scenario: queue-length-in-messages
horizon: 10min
components:
  jobs: {type: queue, queue: {max_length: 60000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: jobs}
users: {people: {rate: 1000/s, uses: order}}
faults: {loss: {at: 1min, for: 3min, down: worker}}
expect: {full-after-a-minute: {outage: order, is: 118s..123s}}
