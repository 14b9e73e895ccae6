scenario: lagging-replica-stops-writes
about: Redis (min-replicas-to-write 1, default lag of 10 s) refuses writes when its only replica has been silent for too long. The replica gets SIGSTOP. Only order writes.
horizon: 110s
components:
  web: {replicas: 1, takes: 25ms..75ms, threads: 8, backlog: 2048, needs: [primary: {only_for: order, timeout: 1s}]}
  primary: {replicas: 1, takes: between 100us and 2ms, needs: replica}
  # Each acknowledgement is a lease for writes. Redis counts the lag in whole seconds, once a second.
  replica: {replicas: 1, ttl: 10s..12s, renew: 1s, startup: 0s, health_check: {disabled: true}}
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 10s}}
  view: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: [order, view], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: replica, frozen: true}
