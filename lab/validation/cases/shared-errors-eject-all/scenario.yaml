scenario: shared-errors-eject-all
about: Caddy ejects a replica that has answered five times with 5xx in 10 s. All three need a service that fails 20 % of its calls.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 10min, needs: app}
  app:
    replicas: 3
    takes: 25ms..75ms
    threads: 16
    health_check: {disabled: true}
    ejects: {after: 5, within: 10s, for: 10s}
    needs: [stock: {timeout: 2s}]
  stock: {takes: 25ms..75ms, threads: 50}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 30/s, uses: read, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, failing: stock, share: 20%}
