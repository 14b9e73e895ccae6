scenario: flush-coalesced
about: Varnish, which joins requests for the same entry, loses its 100 entries. The origin can do 12 requests/s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  cache: {takes: 1ms, hits: 90%, ttl: 1h, coalesce: true, warm_up: 1850ms, timeout: 60s, needs: origin}
  origin: {takes: 250ms..750ms, capacity: 12/s, queue_limit: 2048}
capabilities:
  read: {needs: cache}
users:
  clients: {rate: 60/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, empty: cache}
