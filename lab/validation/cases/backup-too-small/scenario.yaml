scenario: backup-too-small
about: nginx has one server and a backup, which can do 20 of the 26 requests/s. The server is killed.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, retries: {attempts: 1, errors: false, deadline: 3s}, needs: upstream}
  upstream: {one_of: [main, spare], health_check: {every: 100ms, misses: 1, timeout: 60s}}
  main: {takes: 100ms..300ms, threads: 10, backlog: 2048}
  spare: {takes: 100ms..300ms, threads: 4, backlog: 2048}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 26/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: main}
