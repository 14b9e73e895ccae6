# jobs is full after 10 s, and small after 30 s. From minute 10, half of the worker is enough for small.
scenario: queue-that-is-full-starves-no-source
horizon: 30min
components:
  large: {type: queue, needs: relay}
  small: {type: queue, queue: {max_length: 1000}, needs: relay}
  relay: {replicas: 1, capacity: 2000/s, needs: jobs}
  jobs: {type: queue, queue: {max_length: 1000}, needs: worker}
  worker: {replicas: 1, capacity: 150/s, startup: 0s}
capabilities: {order: small, log: large}
users: {people: {uses: [order, log], rate: 100/s}}
faults: {loss: {at: 5min, for: 5min, down: worker}}
expect: {refused: {lost_time: order, is: 255s..285s}}
