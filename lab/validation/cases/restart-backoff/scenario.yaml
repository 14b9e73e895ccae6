scenario: restart-backoff
about: Node.js exits when it loses Redis, which is killed. A start takes 2 s, and Supervisor waits 1 s longer after each failed one.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web:
    takes: 25ms..75ms
    startup: 2s
    needs: store  # without it, the process serves nothing
    halts_after: 0s
    restart_backoff: {first: 1s, max: 6s}  # Supervisor adds 1 s each time, and reaches about 6 s during the fault
  store: {takes: 1ms, startup: 100ms}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  browsers: {rate: 20/s, uses: browse, patience: 3s}
  buyers: {rate: 10/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: store}
