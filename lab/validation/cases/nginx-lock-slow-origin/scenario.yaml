scenario: nginx-lock-slow-origin
about: nginx caches 60 entries for 3 s, with proxy_cache_lock. The 16 threads of the origin become 10 times as slow. Clients wait 3 s.
horizon: 110s
components:
  # A request for an entry comes every 2.1 s. 5 % of the requests are for new ones.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 54%..61%, ttl: 3s..4s, warm_up: 2100ms, coalesce: true, cancel_on_abort: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 75ms..225ms, threads: 16, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 10x}
