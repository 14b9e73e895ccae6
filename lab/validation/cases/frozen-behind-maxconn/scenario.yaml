scenario: frozen-behind-maxconn
about: HAProxy (TCP checks, maxconn 4, timeout queue 1s, timeout server 10s) has three replicas, and needs all of them. One gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 10s, needs: app}
  app: {replicas: 3, takes: 150ms..450ms, threads: 4, shed_above: 1s, balance: least_conn, health_check: {disabled: true}}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 32/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0, frozen: true}
