scenario: varnish-grace-surge
about: Varnish caches 100 entries for 1 s, with the default grace of 10 s. The origin can do 30 requests/s. The load rises from 12 to 60 requests/s.
horizon: 110s
components:
  # A request for an entry comes every 9.3 s, so two of three find it fresh or in grace. A tenth of the requests are for new ones.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 58%..66%, ttl: 1s, warm_up: 9260ms, coalesce: true, stale_while_revalidate: 10s, errors_drop_stale: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 100ms..300ms, threads: 6, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 12/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 5x}
