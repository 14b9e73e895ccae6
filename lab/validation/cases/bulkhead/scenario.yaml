scenario: bulkhead
about: As slow-dependency, but nginx (limit_conn) lets only 4 purchases in at a time.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  gate: {takes: 1ms, threads: 4, backlog: 0, timeout: 60s, needs: web}
  web: {takes: 25ms..75ms, threads: 8, backlog: 2048, needs: [payment: {only_for: buy, timeout: 5s}]}
  payment: {takes: 50ms..150ms, threads: 200}
capabilities:
  browse: {needs: web}
  buy: {needs: gate}
users:
  clients: {rate: 40/s, uses: {browse: 75%, buy: 25%}, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, slow: payment, by: 2s}
