# For 30 minutes, nine of ten deliveries fail at a relay that tries 50 a second, so 5 of 30 messages pass: 1,500 s of wait.
# The full second queue adds a third of the 10 minutes before and after that, less the 600 messages that it takes twice.
scenario: relay-fails-before-a-full-queue
horizon: 3h
components:
  first: {type: queue, takes: 1ms, needs: relay}
  relay: {replicas: 1, takes: 20ms, capacity: 50/s, timeout: 30s, needs: [screening, second]}
  screening: {takes: 1ms}
  second: {type: queue, takes: 1ms, queue: {max_length: 600}, needs: worker}
  worker: {replicas: 2, takes: 50ms, capacity: 20/s, startup: 0s}
capabilities: {order: first}
users: {people: {rate: 30/s, uses: order}}
faults:
  half: {at: 1min, for: 40min, down: worker/0}
  errors: {at: 5min, for: 30min, failing: screening, share: 90%}
expect:
  wait: {lag_peak: first, is: 26min..29min}
