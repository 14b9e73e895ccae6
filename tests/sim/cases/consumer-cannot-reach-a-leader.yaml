# The broker in b accepts messages for 20 minutes, and no consumer reaches it.
scenario: consumer-cannot-reach-a-leader
horizon: 1h
places: [a, b, c]
components:
  jobs: {type: queue, in: [a, b], replicas: 2, needs: worker}
  worker: {in: c, replicas: 2, threads: 8, startup: 0s}
capabilities: {order: {needs: [jobs: {within: 5min}]}}
users: {people: {rate: 10/s, uses: order}}
faults: {link: {at: 5min, for: 20min, cut_off: b, towards: c}}
expect:
  wait: {lag_peak: jobs, is: 1195s..1205s}
