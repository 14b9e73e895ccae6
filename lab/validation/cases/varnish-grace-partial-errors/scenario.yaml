scenario: varnish-grace-partial-errors
about: Varnish, with its built-in VCL, caches 40 entries for 5 s, with stale-while-revalidate=60. The origin answers 70 % of its requests with HTTP 500.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  cache:
    takes: 1ms
    needs: origin
    timeout: 60s
    hits: 95% # stale answers count as hits
    ttl: 4s..5s # the Date header has whole seconds
    warm_up: 1050ms # 40 entries at 38/s
    coalesce: true
    stale_while_revalidate: 60s
  origin: {takes: 50ms..150ms, threads: 8, backlog: 2048}
capabilities:
  read: {needs: cache, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 40/s, patience: 3s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, failing: origin, share: 70%}
