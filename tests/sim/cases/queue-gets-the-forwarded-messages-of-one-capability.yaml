# jobs is full at minute 6, and first at minute 7. Both deliver again at minute 15.
scenario: queue-gets-the-forwarded-messages-of-one-capability
horizon: 30min
components:
  web: {needs: first}
  first: {type: queue, queue: {max_length: 6000}, needs: relay}
  relay: {needs: [jobs: {only_for: order}]}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 300/s, startup: 0s}
capabilities: {order: web}
users: {people: {uses: order, rate: 100/s}}
faults: {loss: {at: 5min, for: 10min, down: worker}}
expect: {computed: {outage: order, is: 470s..490s}}
