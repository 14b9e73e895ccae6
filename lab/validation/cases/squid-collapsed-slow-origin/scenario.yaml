scenario: squid-collapsed-slow-origin
about: Squid caches 30 entries for 5 s, with collapsed_forwarding. The 4 workers of the origin become 20 times as slow. Clients wait 3 s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  cache:
    takes: 1ms
    needs: origin
    timeout: 15min
    hits: 77%..81% # 95 % ask for an entry, which is fresh for ttl / (ttl + warm_up + call)
    ttl: 4s..5s # the Date header has whole seconds
    warm_up: 790ms # 30 entries at 38/s
    coalesce: true
    cancel_on_abort: true # quick_abort, as the length of the answer is not yet known
  origin: {takes: 50ms..150ms, threads: 4, backlog: 2048}
capabilities:
  read: {needs: cache, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 40/s, patience: 3s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, slow: origin, by: 20x}
