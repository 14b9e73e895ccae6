scenario: pooler-login-retry
about: PostgreSQL is killed behind PgBouncer (default server_login_retry of 15 s). Only buy queries, without a timeout, and shares 16 threads with browse.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 16, backlog: 2048, timeout: 10min, needs: [pool: {only_for: buy}]}
  pool:
    takes: 1ms
    threads: 5
    backlog: 2048
    shed_above: 120s
    timeout: 10min
    breaker: {after: 1, cool_down: 15s, trials: 1}
    needs: db
  db: {type: database, takes: 25ms..75ms, startup: 500ms, health_check: {disabled: true}}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  browsers: {rate: 15/s, uses: browse, patience: 3s}
  buyers: {rate: 15/s, uses: buy, patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: db}
