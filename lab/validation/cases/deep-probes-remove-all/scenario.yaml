scenario: deep-probes-remove-all
about: Varnish probes three replicas (every 2 s, timeout 1 s, 3 of 5) with a request that calls payment. Payment, which only buy needs, becomes 1.5 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, needs: app}
  app:
    replicas: 3
    takes: 25ms..75ms
    threads: 16
    backlog: 2048
    health_check: {every: 3s, misses: 3, hits: 3, timeout: 1s, deep: true, queued: true}
    needs: [payment: {only_for: buy, timeout: 5s}]
  payment: {takes: 50ms..150ms, threads: 100, backlog: 2048, health_check: {disabled: true}}
capabilities:
  browse: {needs: proxy}
  buy: {needs: proxy}
users:
  browsers: {rate: 20/s, uses: browse, patience: 3s}
  buyers: {rate: 10/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: payment, by: 1500ms}
