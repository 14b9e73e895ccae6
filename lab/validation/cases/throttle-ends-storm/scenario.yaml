scenario: throttle-ends-storm
about: As retry-storm, but nginx admits only 10 requests/s from second 40 to second 80.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, needs: app}
  app: {takes: 50ms..150ms, threads: 4, backlog: 2048}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 25/s, uses: read, patience: 1s, retries: 2}
faults:
  trouble: {at: 20s, for: 10s, slow: app, by: 3x}
teams:
  on-call:
    watches: {started: trouble}
    detection: 20s
    runbook:
      limit: {throttle: proxy, by: 10/s}
      lift: {after: limit, takes: 40s, restart: proxy}
