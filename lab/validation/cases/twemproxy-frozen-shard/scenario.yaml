scenario: twemproxy-frozen-shard
about: twemproxy (timeout 1 s, ejects for 10 s after 3 failures) spreads the writes of 16 threads over three Redis servers. One gets SIGSTOP.
horizon: 110s
components:
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 16, timeout: 2s, needs: proxy}
  proxy: {replicas: 1, takes: between 100us and 2ms, timeout: 1s, needs: shards}
  shards:
    replicas: 3
    takes: between 100us and 2ms
    health_check: {disabled: true}
    # A failure may be one request, or one connection with the 8 requests that it gets within a timeout.
    ejects: {after: between 3 and 24, for: 10s, errors: false}
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: shards/0, frozen: true}
