scenario: nginx-caches-errors
about: nginx caches 20 entries for 10 s, but a 502 for 30 s. The origin is killed, and started again after 7 s.
horizon: 110s
components:
  # A request for an entry comes every second, and the first one after its 10 s misses.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 91%, ttl: 10s, negative_ttl: 30s, warm_up: 1s, cancel_on_abort: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 400, backlog: 2048, startup: between 300ms and 3s, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 7s, down: origin}
