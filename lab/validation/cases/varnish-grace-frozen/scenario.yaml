scenario: varnish-grace-frozen
about: Varnish caches 10 entries for 5 s, and serves them for 5 min more while it fetches. The origin is frozen.
horizon: 110s
components:
  # 90 % of the requests ask for the 10 entries, each 1.8 times a second. The others ask for new ones.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 90%, ttl: 5s, stale_while_revalidate: 5min, warm_up: 550ms, coalesce: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 400, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: origin, frozen: true}
