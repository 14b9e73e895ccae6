scenario: retry-with-500
about: As retry-without-500, with proxy_next_upstream http_500.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, retries: 2, needs: app}
  app: {replicas: 3, takes: 50ms..150ms, threads: 4, backlog: 2048, health_check: 1h}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, failing: app/0}
