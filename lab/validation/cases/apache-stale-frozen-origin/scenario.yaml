scenario: apache-stale-frozen-origin
about: Apache (mod_cache_disk, CacheStaleOnError, ProxyTimeout 2) caches 100 entries for 10 s. 15 % of the requests are for new ones. The origin, with 6 workers, is frozen.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  cache:
    takes: 1ms
    threads: 150
    backlog: 511
    needs: origin
    timeout: 2s
    hits: 58%..61% # 85 % ask for an entry, which is fresh for ttl / (ttl + warm_up + call)
    ttl: 9s..10s # the Date header has whole seconds
    warm_up: 3920ms # 100 entries at 25.5/s
    stale_if_error: 1h # nothing removes expired entries
  origin: {takes: 75ms..225ms, threads: 6, backlog: 2048}
capabilities:
  read: {needs: cache, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 30/s, patience: 3s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, cut_off: origin, frozen: true}
