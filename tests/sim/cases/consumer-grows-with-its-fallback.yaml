# The spare is slower but larger. Messages wait only until the checks have noticed the loss.
scenario: consumer-grows-with-its-fallback
horizon: 1h
components:
  jobs: {type: queue, needs: worker}
  worker: {needs: rpc}
  rpc: {one_of: [main, spare]}
  main: {replicas: 1, capacity: 10/s, takes: 20ms, startup: 0s}
  spare: {replicas: 1, capacity: 100/s, takes: 500ms}
capabilities: {order: jobs}
users: {people: {rate: 8/s, uses: order}}
faults: {loss: {at: 5min, for: 30min, down: main}}
expect:
  wait: {lag_peak: jobs, is: 10s..35s}
