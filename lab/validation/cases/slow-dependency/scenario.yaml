scenario: slow-dependency
about: 8 gunicorn workers serve browse and buy. Only buy calls payment, which becomes 2 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 8, backlog: 2048, needs: [payment: {only_for: buy, timeout: 5s}]}
  payment: {takes: 50ms..150ms, threads: 200}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 40/s, uses: {browse: 75%, buy: 25%}, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, slow: payment, by: 2s}
