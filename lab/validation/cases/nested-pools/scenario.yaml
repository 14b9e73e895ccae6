scenario: nested-pools
about: Web (16 threads, timeout 2 s) calls 4 workers, whose own dependency becomes 1 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 16, backlog: 3048, needs: [orders: {only_for: buy, timeout: 2s}]}
  orders: {takes: 25ms..75ms, threads: 4, backlog: 2048, timeout: 5s, needs: stock}
  stock: {takes: 50ms..150ms, threads: 200}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 30/s, uses: {browse: 50%, buy: 50%}, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: stock, by: 1s}
