scenario: haproxy-cache-errors-retried
about: HAProxy caches 50 objects with a TTL of 5 s, and never serves stale responses. The origin returns HTTP 500 for 80 % of its requests. Clients retry once after 0.5 s.
horizon: 110s
components:
  # A request for an entry comes every 2.2 s. A tenth of the requests are for new ones.
  cache: {replicas: 1, takes: between 100us and 3ms, hits: 58%..65%, ttl: 5s, warm_up: 2220ms, timeout: 50s, needs: origin}
  origin: {replicas: 1, takes: 50ms..150ms, threads: 8, backlog: 2048, health_check: {disabled: true}}
capabilities:
  read: {needs: cache, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 25/s, uses: read, patience: 3s, retries: {attempts: 1, backoff: 500ms}}
faults:
  trouble: {at: 20s, for: 30s, failing: origin, share: 80%}
