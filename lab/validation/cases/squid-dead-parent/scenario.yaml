scenario: squid-dead-parent
about: Squid (round robin, connect-timeout 2 s, dead after 10 failures) tries the next of three parents after a failure. Nothing reaches one of them. Clients wait 2 s.
horizon: 110s
components:
  proxy:
    replicas: 1
    takes: between 200us and 5ms
    retries: {attempts: 2, errors: false, next_replica: true}
    needs: [app: {timeout: 15min, connect_timeout: 2s..3s}]  # Squid looks at its timeouts once a second
  app:
    replicas: 3
    takes: 50ms..150ms
    threads: 4
    backlog: 2048
    health_check: {disabled: true}
    # Only a probe that connects brings a dead parent back, so no request meets it before the fault ends.
    ejects: {after: 10, for: 30s..60s, errors: false}
capabilities:
  read: {needs: proxy, slo: {target: 99.9%, rto: 10s}}
users:
  clients: {rate: 24/s, uses: read, patience: 2s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: app/0}
