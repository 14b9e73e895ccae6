# Clients do not choose brokers by health checks, so a sender in a slow zone stops no delivery.
scenario: slow-sender-removes-no-broker
horizon: 20min
places: [a, b, c]
components:
  app: {in: a, replicas: 1, timeout: 30s, needs: [jobs]}
  jobs: {type: queue, in: [b, c], replicas: 2, needs: worker}
  worker: {in: b, threads: 8}
capabilities: {trade: app}
users: {people: {rate: 5/s, uses: trade, patience: 60s}}
faults: {slow-zone: {at: 1min, for: 10min, slow: a, by: 1100ms}}
expect:
  no-wait: {lag_peak: jobs, is: 0s}
