scenario: broker-restart
about: The only RabbitMQ is killed, and started again. Only order publishes, waits for the confirmation, and reconnects at its next call.
horizon: 110s
components:
  web: {replicas: 1, takes: 25ms..75ms, backlog: 2048, threads: 8, needs: [broker: {only_for: order, timeout: 10min}]}
  broker: {replicas: 1, takes: between 500us and 10ms, startup: between 3s and 20s, health_check: {disabled: true}}
capabilities:
  order: {needs: web, slo: {target: 99.9%, rto: 10s}}
  view: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 20/s, uses: [order, view], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: broker}
