# A lost follower costs its third of the calls until the checks notice, unless clients call only the leader.
scenario: clients-call-only-the-leader
horizon: 10min
places: [a, b, c]
types:
  store: {replicas: 3, in: [a, b, c], health_check: {every: 30s, misses: 2, timeout: 1s}}
components:
  any: {type: store, quorum: {first_leader: a}}
  leader: {type: store, quorum: {first_leader: a, leader_only: true}}
capabilities: {any-replica: any, only-leader: leader}
users: {people: {rate: 200/s, uses: [any-replica, only-leader]}}
faults: {cut: {at: 1min, cut_off: [any/1, leader/1]}}
expect:
  a-third: {lost_time: any-replica, is: 10s..21s}
  nothing: {lost_time: only-leader, is: 0s}
