scenario: breaker-frees-threads
about: gunicorn with 8 threads calls payment (timeout 2 s) through a breaker, which opens for 10 s after 5 failures in a row. Payment becomes 3 s slower.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web:
    takes: 25ms..75ms
    threads: 8
    backlog: 2048
    needs: [payment: {only_for: buy, timeout: 2s, breaker: {opens_at: 100%, at_least: 5, window: 2s, cool_down: 10s}}]
  payment: {takes: 50ms..150ms, threads: 200}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  browsers: {rate: 20/s, uses: browse, patience: 3s}
  buyers: {rate: 10/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, slow: payment, by: 3s}
