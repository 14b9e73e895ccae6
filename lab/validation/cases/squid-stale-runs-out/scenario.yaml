scenario: squid-stale-runs-out
about: Squid caches 50 entries for 5 s, with stale-if-error=15. The origin is killed for longer than that.
horizon: 110s
components:
  # A request for an entry comes every 2.1 s. 5 % of the requests are for new ones. read_timeout is 15 min by default.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 62%..70%, ttl: 5s, warm_up: 2100ms, stale_if_error: 15s, timeout: 15min, needs: origin}
  origin: {replicas: 1, takes: 40ms..120ms, threads: 4, backlog: 2048, startup: between 300ms and 3s, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 25/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: origin}
