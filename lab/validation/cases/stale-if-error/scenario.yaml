scenario: stale-if-error
about: nginx caches 20 entries for 10 s, with proxy_cache_use_stale. The origin is killed.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  cache: {takes: 1ms, hits: 85%, ttl: 10s, stale_if_error: 10min, warm_up: 560ms, timeout: 60s, needs: origin}
  origin: {takes: 50ms..150ms, threads: 50}
capabilities:
  read: {needs: cache}
users:
  clients: {rate: 40/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: origin}
