# jobs is full at minute 6, and first at minute 7. Both deliver again at minute 15.
scenario: queue-delivers-directly-to-a-queue
horizon: 30min
components:
  first: {type: queue, queue: {max_length: 6000}, needs: jobs}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 300/s, startup: 0s}
capabilities: {order: first}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: worker}}
expect: {refused: {outage: order, is: 470s..490s}}
