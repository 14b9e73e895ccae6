scenario: nginx-short-ttl-slow-origin
about: nginx caches 4 entries for 2 s. The origin needs 8 s more for each answer, and nginx stores no answer whose client has given up after 3 s.
horizon: 110s
components:
  # A request for an entry comes every 200 ms. nginx rounds the end of an entry's life up to a whole second.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 86%..92%, ttl: 2s..3s, warm_up: 200ms, cancel_on_abort: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 400, backlog: 2048}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 8s}
