scenario: slow-optional
about: gunicorn with 12 threads calls an optional service (timeout 1 s), which becomes 3 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 12, backlog: 3048, needs: [tips: {optional: true, timeout: 1s}]}
  tips: {takes: 50ms..150ms, threads: 200}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: tips, by: 3s}
