scenario: varnish-probe-window
about: Varnish (round robin, probes every 2 s with a timeout of 1 s, 3 of 8 must pass, connect_timeout 3.5 s) has three replicas. Nothing reaches one of them.
horizon: 110s
components:
  proxy: {replicas: 1, takes: between 200us and 5ms, needs: [app: {timeout: 60s, connect_timeout: 3500ms}]}
  app:
    replicas: 3
    takes: 50ms..150ms
    threads: 4
    backlog: 2048
    health_check: {every: 2s..3s, misses: 6, hits: 3, timeout: 1s, queued: true}  # the timeout may add to the interval
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0}
