scenario: lighttpd-frozen-replica
about: lighttpd (balance fair, read-timeout 2 s, no checks) sends each request to the least busy of three replicas. One gets SIGSTOP.
horizon: 110s
components:
  # lighttpd looks at its timeouts once a second.
  proxy: {replicas: 1, takes: between 200us and 5ms, timeout: 2s..3s, needs: app}
  app: {replicas: 3, takes: 100ms..300ms, threads: 4, backlog: 2048, balance: least_conn, health_check: {disabled: true}}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0, frozen: true}
