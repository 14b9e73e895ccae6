scenario: partition-service
about: Nothing passes between web (16 threads, timeout 2 s) and payment. Another caller still reaches payment.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b]
components:
  web: {in: a, takes: 25ms..75ms, threads: 16, backlog: 3048, needs: [payment: {only_for: buy, timeout: 2s}]}
  office: {in: b, takes: 25ms..75ms, threads: 16, backlog: 3048, timeout: 2s, needs: payment}
  payment: {in: b, takes: 50ms..150ms, threads: 200}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
  refund: {needs: office}
users:
  clients: {rate: 40/s, uses: {browse: 40%, buy: 40%, refund: 20%}, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: a, towards: b}
