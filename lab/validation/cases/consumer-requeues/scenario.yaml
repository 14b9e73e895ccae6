scenario: consumer-requeues
about: Three consumers (4 threads each) answer requests from one RabbitMQ queue. One cannot reach a service, and gives each message back after 1 s. Senders wait 2 s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b, c, d]
components:
  web:
    takes: 25ms..75ms
    threads: 100
    backlog: 2048
    timeout: 2s
    retries: {attempts: 10, deadline: 2s}  # the broker delivers a refused message again
    needs: worker
  worker:
    replicas: 3
    in: [a, b, c]
    takes: 50ms..150ms
    threads: 4
    backlog: 100000
    balance: least_conn
    health_check: {disabled: true}
    needs: [stock: {timeout: 1s}]
  stock: {in: d, takes: 50ms..150ms, threads: 50, backlog: 2048, health_check: {disabled: true}}
capabilities:
  render: {needs: web}
users:
  clients: {rate: 28/s, uses: render, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: a, towards: d}
