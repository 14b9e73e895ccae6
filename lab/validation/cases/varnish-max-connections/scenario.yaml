scenario: varnish-max-connections
about: Varnish (max_connections 10, default grace of 10 s) caches 150 entries for 10 s. The origin needs 3 s more for each answer, so Varnish refuses most fetches.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  cache:
    takes: 1ms
    needs: origin
    timeout: 60s
    hits: 87%..89% # 90 % ask for an entry, and a few come after its grace
    ttl: 9s..10s # the Date header has whole seconds
    warm_up: 3700ms # 150 entries at 40.5/s
    coalesce: true
    stale_while_revalidate: 10s
  origin: {takes: 100ms..300ms, threads: 10, backlog: 0} # max_connections
capabilities:
  read: {needs: cache, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 45/s, patience: 5s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 3s}
