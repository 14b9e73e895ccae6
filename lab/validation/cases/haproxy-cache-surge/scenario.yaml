scenario: haproxy-cache-surge
about: HAProxy (maxconn 4, timeout queue 1 s) caches 80 entries for 3 s. The origin can do 16 requests/s. The load rises from 15 to 60 requests/s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms, health_check: {disabled: true}}
components:
  front: {takes: 1ms, timeout: 60s, needs: cache}
  cache:
    takes: 1ms
    needs: origin
    timeout: 50s
    hits: 26%..30% # 90 % ask for an entry, which is fresh for ttl / (ttl + warm_up + call)
    ttl: 2500ms..3s # HAProxy counts whole seconds
    warm_up: 5930ms # 80 entries at 13.5/s
  origin: {takes: 125ms..375ms, threads: 4, shed_above: 1s}
capabilities:
  read: {needs: front, slo: {target: 99%, rto: 10s}}
users:
  clients: {rate: 15/s, patience: 3s, uses: read}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 4x}
