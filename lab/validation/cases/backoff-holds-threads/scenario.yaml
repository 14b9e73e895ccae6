scenario: backoff-holds-threads
about: Only buy calls payment, and shares 12 threads with browse. urllib3 retries at once, and after 0.5, 1 and 2 s. Payment is killed.
horizon: 110s
components:
  web:
    replicas: 1
    takes: 25ms..75ms
    threads: 12
    backlog: 2048
    needs: [payment: {only_for: buy, timeout: 10min, retries: {attempts: 3, backoff: 500ms, errors: false}}]  # without the retry at once
  payment: {replicas: 1, takes: 50ms..150ms, threads: 50, backlog: 2048, startup: between 300ms and 3s, health_check: {disabled: true}}
capabilities:
  browse: {needs: web, slo: {target: 99.9%, rto: 10s}}
  buy: {needs: web, slo: {target: 99.9%, rto: 10s}}
users:
  browsers: {rate: 15/s, uses: browse, patience: 3s}
  buyers: {rate: 6/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: payment}
