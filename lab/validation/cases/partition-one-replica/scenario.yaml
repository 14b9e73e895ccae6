scenario: partition-one-replica
about: Nothing passes between HAProxy (TCP checks, timeout connect 1s, redispatch at each retry) and one of its three replicas.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy:
    takes: 1ms
    timeout: 50s
    retries: {attempts: 3, errors: false, next_replica: true}
    needs: [app: {connect_timeout: 1s}]
  app:
    replicas: 3
    takes: 100ms..300ms
    threads: 4
    backlog: 2048
    health_check: {every: 4s, misses: 3, hits: 2, timeout: 2s}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0}
