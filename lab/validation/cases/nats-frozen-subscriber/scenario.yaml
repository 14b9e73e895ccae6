scenario: nats-frozen-subscriber
about: NATS (a ping every 5 s, at most 2 unanswered) spreads requests over a queue group of three subscribers. One gets SIGSTOP. Senders wait 1 s.
horizon: 110s
components:
  web: {replicas: 1, takes: 25ms..75ms, threads: 32, backlog: 2048, timeout: 1s, needs: broker}
  broker: {replicas: 1, takes: between 200us and 5ms, timeout: 10min, needs: workers}
  workers:
    replicas: 3
    takes: 50ms..150ms
    threads: 4
    backlog: 65536
    # The broker closes the connection when the third ping is due. It may skip a ping after recent traffic.
    health_check: {every: 5s, misses: between 2 and 3, timeout: 5s}
capabilities:
  read: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: workers/0, frozen: true}
