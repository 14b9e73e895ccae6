scenario: nginx-microcache-background
about: nginx caches 40 entries for 1 s, and renews them in the background. A quarter of the requests are for new ones. The 8 workers of the origin become 7 times as slow.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  front: {takes: 1ms, timeout: 50s, needs: cache}
  cache:
    takes: 1ms
    needs: origin
    timeout: 60s
    hits: 75% # stale answers count as hits
    ttl: 1s..2s # nginx adds up to 1 s
    warm_up: 1330ms # 40 entries at 30/s
    coalesce: true
    stale_while_revalidate: 10min # inactive
    cancel_on_abort: true
  origin: {takes: 50ms..150ms, threads: 8, backlog: 2048}
capabilities:
  read: {needs: front, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 40/s, patience: 3s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 7x}
