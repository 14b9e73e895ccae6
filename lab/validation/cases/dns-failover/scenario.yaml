scenario: dns-failover
about: gdnsd (a check every 4 s, down after 3, TTL 15 s) names the first of two servers that works. nginx keeps each answer for its TTL. The first is killed.
horizon: 110s
components:
  proxy: {replicas: 1, takes: between 200us and 5ms, timeout: 60s, needs: name}
  name: {one_of: [first, second], ttl: 15s, health_check: {every: 4s, misses: 3, hits: 2, timeout: 1s}}
  first: {replicas: 1, takes: 50ms..150ms, threads: 4, backlog: 2048, startup: between 300ms and 3s}
  second: {replicas: 1, takes: 50ms..150ms, threads: 4, backlog: 2048}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 15/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: first}
