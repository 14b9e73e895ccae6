scenario: broker-few-consumers
about: As broker-backlog, with 8 consumers.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 100, backlog: 3048, timeout: 10min, needs: [db, jobs]}
  jobs: {type: queue, replicas: 1, queue: {copies: 1}, takes: 1ms, timeout: 30min, needs: worker}
  worker: {takes: 25ms..75ms, threads: 8, timeout: 10min, needs: db}
  db: {takes: 50ms..150ms, capacity: 50/s, shed_above: 120s}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 15/s, uses: order, patience: 1s}
faults:
  trouble: {at: 20s, for: 30s, down: worker}
