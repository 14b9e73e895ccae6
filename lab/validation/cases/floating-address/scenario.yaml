scenario: floating-address
about: keepalived (adverts every second, a check every 2 s, fall 2, rise 2) moves an address between two machines. The server on the first is killed.
horizon: 110s
places: {a: {}, b: {}}
components:
  web: {replicas: 1, in: a, takes: 25ms..75ms, threads: 32, backlog: 2048, timeout: 1s, needs: app}
  app:
    replicas: 1
    in: a
    takes: 50ms..150ms
    threads: 4
    backlog: 2048
    startup: between 300ms and 3s
    health_check: {every: 2s, misses: 2, hits: 2, timeout: 2s}
    standby: {in: b, takes: between 600ms and 3600ms}  # the skew time if the master resigns, or else three adverts more
capabilities:
  read: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 15/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: app}
