scenario: full-queue
about: A RabbitMQ queue refuses messages beyond 120. One of its two consumers is killed, and the other can do 18 of the 30 messages/s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 50, backlog: 2048, timeout: 10min, needs: jobs}
  jobs: {type: queue, replicas: 1, queue: {copies: 1, full_after: 4s}, takes: 1ms, timeout: 30min, needs: worker}
  worker: {replicas: 2, takes: 110ms..330ms, threads: 4}
capabilities:
  order: {needs: web}
users:
  clients: {rate: 30/s, uses: order, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: worker/0}
