# No message reaches jobs while its worker is down.
scenario: queue-gets-nothing-from-a-lost-optional-receiver
horizon: 30min
components:
  web: {needs: first}
  first: {type: queue, needs: [main, relay: {optional: true}]}
  main: {}
  relay: {needs: jobs}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 300/s, startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: worker}, r: {at: 4min, for: 12min, down: relay}}
expect: {computed: {lag_peak: jobs, is: ..0s}}
