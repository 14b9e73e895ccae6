scenario: proxy-follows-sentinel
about: HAProxy (checks for role:master every 2 s, rise 2) leads to the Redis primary, which is killed. Three sentinels promote its replica after 5 s.
horizon: 110s
places: {a: {}, b: {}}
components:
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 32, in: a, timeout: 1s, needs: redis}
  redis:
    replicas: 1
    in: a
    takes: between 200us and 5ms
    startup: between 100ms and 2s
    health_check: {every: 1s, misses: 5, timeout: 1s}
    standby: {in: b, takes: between 2s and 8s}  # the sentinels' vote, and two checks of HAProxy
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: redis}
