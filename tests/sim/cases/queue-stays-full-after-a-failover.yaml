# Checks leave the full queue once, after about 30 s.
scenario: queue-stays-full-after-a-failover
horizon: 30min
components:
  web: {one_of: [a, b]}
  a: {needs: jobs}
  b: {needs: spare}
  spare: {type: queue, needs: w2}
  w2: {}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 300/s, startup: 0s}
capabilities: {order: web}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: worker}}
expect: {computed: {outage: order, is: 15s..40s}}
