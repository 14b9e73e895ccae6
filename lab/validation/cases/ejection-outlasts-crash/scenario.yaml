scenario: ejection-outlasts-crash
about: Apache (mod_proxy_balancer, default retry of 60 s) has three replicas, and needs all of them. One is killed for 30 s.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 300s, retries: {attempts: 2, errors: false}, needs: app}
  app:
    replicas: 3
    takes: 125ms..375ms
    threads: 3
    backlog: 2048
    balance: round_robin
    health_check: 1h
    ejects: {after: 1, for: 60s, errors: false}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 28/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: app/0}
