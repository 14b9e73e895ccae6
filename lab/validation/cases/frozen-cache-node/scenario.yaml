scenario: frozen-cache-node
about: 12 gunicorn workers spread 540 keys over three memcached (pymemcache, timeout 0.5 s). One gets SIGSTOP. The store can do 10 requests/s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 12, backlog: 2048, timeout: 2500ms, needs: cache}
  cache:
    type: cache
    replicas: 3
    startup: 500ms
    takes: 1ms
    hits: 90%
    warm_up: 20s
    timeout: 2s
    bypass_after: 500ms
    health_check: {disabled: true}
    ejects: {after: 4, for: 60s, errors: false, callers: 12}
    needs: store
  store: {takes: 100ms..300ms, threads: 2, backlog: 2048}
capabilities:
  read: {needs: web}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: cache/0, frozen: true}
