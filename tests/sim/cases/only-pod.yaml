# A cluster removes even an only pod that misses its readiness checks, so calls to it fail at once. A restart does not bring
# it back while it still hangs. Without `removes_only_replica`, callers wait for it all the time.
# Detection takes 15 s to 20 s. A restart also ends the calls of its last second, whose users still wait.
scenario: only-pod
horizon: 10min
types:
  pod: {replicas: 1, startup: 1min, health_check: {every: 5s, misses: 3, timeout: 5s, removes_only_replica: true}}
components:
  ready: {type: pod}
  restarted: {type: pod, health_check: {every: 5s, misses: 3, timeout: 5s, restarts: true, removes_only_replica: true}}
  unchecked: {replicas: 1, scheduling: {moves_after: 5min, readiness: true}}
  machine: {replicas: 1}
  first: {timeout: 30s, needs: {ready: {optional: true}}}
  second: {timeout: 30s, needs: {restarted: {optional: true}}}
  third: {timeout: 30s, needs: {unchecked: {optional: true}}}
  fourth: {timeout: 30s, needs: {machine: {optional: true}}}
capabilities: {one: first, two: second, three: third, four: fourth}
users: {people: {rate: 5000/s, patience: 1s, uses: [one, two, three, four]}}
faults:
  hang: {at: 1min, for: 5min, slow: [ready, restarted, unchecked, machine], by: 1min}
expect:
  ready: {lost_time: one, is: 14.5s..20.5s}
  restarted: {lost_time: two, is: 13.5s..19.5s}
  unchecked: {lost_time: three, is: 297s..303s}
  machine: {lost_time: four, is: 297s..303s}
