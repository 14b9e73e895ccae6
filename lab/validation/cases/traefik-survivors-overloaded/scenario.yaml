scenario: traefik-survivors-overloaded
about: Traefik (checks every 10 s with a timeout of 3 s, one retry) has three replicas with 3 workers each, and needs all of them. One is killed.
horizon: 110s
components:
  proxy: {replicas: 1, takes: between 200us and 5ms, timeout: 10min, retries: {attempts: 1, errors: false, next_replica: true}, needs: app}
  app:
    replicas: 3
    takes: 125ms..375ms
    threads: 3
    backlog: 2048
    startup: between 300ms and 3s
    health_check: {every: 10s, misses: 1, timeout: 3s, queued: true}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 27/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: app/0}
