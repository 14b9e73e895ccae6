scenario: frozen-rpc-consumer
about: Three consumers (3 threads each) answer requests from one RabbitMQ queue, and all are needed. One gets SIGSTOP. Senders wait 2 s, and their messages stay.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 100, needs: [worker: {timeout: 2s}]}
  # Consumers take from one queue, so only those with a free thread get a message.
  worker: {replicas: 3, takes: 125ms..375ms, threads: 3, balance: least_conn, health_check: {every: 300ms, misses: 1, timeout: 1s}}
capabilities:
  render: {needs: web}
users:
  clients: {rate: 28/s, uses: render, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: worker/0, frozen: true}
