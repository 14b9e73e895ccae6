scenario: gateway-frozen-follower
about: Each of 9 threads keeps a connection through etcd's gateway to one of three members, and opens a new one after a timeout of 2 s. A follower gets SIGSTOP.
horizon: 110s
components:
  # The gateway has no checks, and a frozen member accepts connections. A thread leaves it after one timeout, or after several.
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 9, needs: [members: {timeout: 2s, leaves_after: 2s..10s}]}
  # Each member passes writes on, and the quorum remains.
  members: {replicas: 3, takes: between 1ms and 30ms, balance: least_conn, health_check: {every: 100ms, misses: 1, timeout: 2s}}
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 15/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: members/0, frozen: true}
