scenario: surge-out-of-memory
about: Two Node.js replicas (heap of 64 MB, 2 MB for each request of 1.5 s) get three times the load. nginx (defaults) ejects a crashed one, and sends its requests to the other.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, retries: {attempts: 1, errors: false, next_replica: true}, needs: app}
  app:
    replicas: 2
    takes: 750ms..2250ms
    crashes_above: 30
    startup: 3s
    health_check: {disabled: true}
    ejects: {after: 1, within: 10s, for: 10s, errors: false}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 14/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
