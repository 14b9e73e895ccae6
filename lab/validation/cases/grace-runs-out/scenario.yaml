scenario: grace-runs-out
about: Varnish keeps 10 entries for 5 s, and serves them for the default grace of 10 s more while it fetches. The origin is killed for longer than that.
horizon: 110s
components:
  # 90 % of the requests ask for the 10 entries, each 2.7 times a second. Within the grace, none of them waits for the origin.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 90%, ttl: 5s, stale_while_revalidate: 10s, warm_up: 370ms, coalesce: true, timeout: 60s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 20, backlog: 2048, startup: between 300ms and 3s, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: origin}
