scenario: apache-lock-slow-origin
about: Apache (mod_cache_disk, CacheLock) caches 25 entries for 2 s. One request renews an entry while the others get the stale one. The 12 workers of the origin need 2 s more for each answer.
horizon: 110s
components:
  # A request for an entry comes every 0.74 s. 3 % of the requests are for new ones. CacheStaleOnError is on by default.
  # No field describes CacheLock: it lies between a shared call for which all wait, and a renewal for which nobody waits.
  cache: {replicas: 1, takes: between 100us and 3ms, threads: 150, backlog: 511, hits: 66%..75%, ttl: 2s, warm_up: 740ms, coalesce: true, stale_while_revalidate: 0s..1h, stale_if_error: 1h, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 12, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 35/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 2s}
