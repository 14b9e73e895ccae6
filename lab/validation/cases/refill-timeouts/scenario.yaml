scenario: refill-timeouts
about: Redis loses its 540 entries. The application waits 1 s for a store that can do 20 requests/s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 200, timeout: 2s, needs: cache}
  cache: {takes: 1ms, hits: 90%, ttl: 1h, warm_up: 10s, timeout: 1s, needs: store}
  store: {takes: 100ms..300ms, capacity: 20/s, queue_limit: 2048}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 60/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, empty: cache}
