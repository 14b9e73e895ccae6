# After minute 10, 30,000 messages drain at 50 per second. So first is up to date at minute 18.
scenario: queue-passes-a-backlog-on-at-the-pace-of-the-next
horizon: 30min
components:
  web: {needs: first}
  first: {type: queue, needs: relay}
  relay: {replicas: 1, capacity: 1000/s, startup: 0s, needs: jobs}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {replicas: 1, capacity: 150/s}
capabilities: {order: web, fresh: {needs: {first: {within: 1s}}}}
users: {people: {uses: order, rate: 100/s}}
faults:
  loss: {at: 5min, for: 5min, down: relay}
expect:
  late: {outage: fresh, is: 760s..790s}
  wait: {lag_peak: jobs, is: 39s..41s}
