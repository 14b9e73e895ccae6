scenario: varnish-short-ttl-slow-origin
about: Varnish caches 4 entries for 2 s, and has no grace. The origin needs 9 s more for each answer, and all requests for an entry wait for one fetch.
horizon: 110s
components:
  # A request for an entry comes every 200 ms.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 86%..92%, ttl: 2s, warm_up: 200ms, coalesce: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 400, backlog: 2048}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 9s}
