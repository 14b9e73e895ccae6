scenario: haproxy-limit-control
about: As haproxy-limit-retries, but HAProxy counts only the requests that it admits.
horizon: 110s
components:
  proxy: {replicas: 1, takes: between 100us and 3ms, timeout: 50s, rate_limit: {rate: 12/s, burst: 120}, needs: app}
  app: {replicas: 1, takes: 50ms..150ms, threads: 50, backlog: 2048}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 8/s, uses: read, patience: 3s, retries: {attempts: 2, backoff: 1s}}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
