scenario: fpm-full-backlog
about: nginx calls PHP-FPM (4 children, listen.backlog 16) over a Unix socket, which refuses connections when it is full. It gets four times the load, and clients retry once.
horizon: 110s
components:
  proxy: {replicas: 1, takes: between 200us and 5ms, timeout: 60s, needs: app}
  # Linux admits one connection more than the backlog.
  app: {replicas: 1, takes: 125ms..375ms, threads: 4, backlog: between 16 and 17, health_check: {disabled: true}}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 10/s, uses: read, patience: 2s, retries: 1}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 4x}
