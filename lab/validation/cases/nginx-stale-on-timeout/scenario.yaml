scenario: nginx-stale-on-timeout
about: nginx (proxy_read_timeout 1 s, proxy_cache_use_stale) caches 200 entries for 15 s. A tenth of the requests are for new ones. The 6 workers of the origin become 8 times as slow.
horizon: 110s
components:
  # A request for an entry comes every 5.6 s. nginx keeps unused entries for 10 min by default.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 64%..68%, ttl: 15s..16s, warm_up: 5560ms, stale_if_error: 10min, cancel_on_abort: true, timeout: 1s, needs: origin}
  origin: {replicas: 1, takes: 60ms..180ms, threads: 6, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 40/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 8x}
