scenario: first-address-frozen
about: A gRPC channel (pick_first, keepalive after 10 s with a timeout of 5 s, deadline 1 s) knows two servers. The first gets SIGSTOP.
horizon: 110s
places: {a: {}, b: {}}
components:
  web:
    replicas: 1
    in: a
    takes: 25ms..75ms
    threads: 50
    backlog: 2048
    # From the ping's timeout alone, to the ping's interval and timeout plus 20 s for a new connection to the same address.
    needs: [stock: {timeout: 1s, leaves_after: 5s..35s}]
  stock:
    replicas: 1
    in: a
    takes: 25ms..75ms
    threads: 20
    startup: 0s
    standby: {in: b, takes: 0s}
    health_check: {every: 100ms, misses: 1, timeout: 1s}
capabilities:
  read: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: stock, frozen: true}
