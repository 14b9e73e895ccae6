scenario: worker-timeout
about: gunicorn (8 workers, --timeout 3) kills the workers that hang. Only the rare buy calls payment, without a timeout. Payment gets SIGSTOP.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 8, backlog: 2048, needs: [payment: {only_for: buy, timeout: 3s}]}
  payment: {takes: 50ms..150ms, threads: 50, backlog: 2048, health_check: {disabled: true}}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  browsers: {rate: 24/s, uses: browse, patience: 3s}
  buyers: {rate: 3/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: payment, frozen: true}
