scenario: caddy-waits-for-room
about: Caddy sends at most 4 requests to each of two replicas, and looks for room every 250 ms for 2 s. It gets three times the load.
horizon: 110s
components:
  proxy:
    replicas: 1
    takes: between 200us and 5ms
    timeout: 10min
    retries: {attempts: between 7 and 9, backoff: 250ms, factor: 1x}  # as many as fit into 2 s
    needs: app
  app: {replicas: 2, takes: 200ms..600ms, threads: 4, backlog: 0, balance: least_conn, health_check: {disabled: true}}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 12/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
