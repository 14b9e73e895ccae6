# At minute 10, 27,000 messages wait in first, which then delivers 200 per second. It is up to date after 270 s.
scenario: queue-drains-through-a-full-one-with-two-calls
horizon: 30min
components:
  first: {type: queue, needs: relay}
  relay: {replicas: 1, capacity: 2000/s, needs: {jobs: {calls: 2x}}}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 400/s, startup: 0s}
capabilities: {order: first, fresh: {needs: {first: {within: 1s}}}}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 5min, down: worker}}
expect: {late: {outage: fresh, is: 525s..550s}}
