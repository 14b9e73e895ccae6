scenario: nginx-stale-long-tail
about: nginx caches 120 rarely used entries for 10 s, so half of the requests find an expired one. It has proxy_cache_use_stale. The origin is killed.
horizon: 110s
components:
  # A request for an entry comes every 10 s. nginx keeps unused entries for 10 min by default.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 48%..54%, ttl: 10s, stale_if_error: 10min, warm_up: 10s, cancel_on_abort: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 400, backlog: 2048, startup: between 300ms and 3s, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 12/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: origin}
