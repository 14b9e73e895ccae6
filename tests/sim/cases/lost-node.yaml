# The kubelet runs the checks, so a lost node is detected after its grace. A crashed pod on a live node is detected by its checks, which fail at once.
# A third of the requests fail meanwhile.
scenario: lost-node
horizon: 10min
places: [a, b, c, d]
types:
  pod: {startup: 0s, health_check: {every: 1s, misses: 3, timeout: 1s, node_grace: 45s}}
components:
  lost: {type: pod, in: [a, b, c], replicas: 3}
  cut: {type: pod, in: [a, d, c], replicas: 3}
  crashed: {type: pod, in: [a, c, a], replicas: 3}
  checked-from-outside: {in: [a, b, c], replicas: 3, startup: 0s, health_check: {every: 1s, misses: 3, timeout: 1s}}
  store: {type: pod, in: b, replicas: 1, standby: {in: a, takes: 5s}}
capabilities: {one: lost, two: cut, three: crashed, four: checked-from-outside, five: store}
users: {people: {rate: 5000/s, patience: 1s, uses: [one, two, three, four, five]}}
faults:
  zone: {at: 1min, for: 3min, down: b}
  partition: {at: 1min, for: 3min, cut_off: d}
  crash: {at: 1min, for: 3min, down: crashed/1}
expect:
  lost: {lost_time: one, is: 14s..16s}
  cut: {lost_time: two, is: 14s..16s}
  crashed: {lost_time: three, is: 0.6s..1.1s}
  outside: {lost_time: four, is: 0.9s..1.4s}
  store: {outage: five, is: 49s..51s}
