# All purchases reach the database, so their consumer is sized for that, and its backlog starves no payment.
scenario: consumer-misses-a-cache-for-others
horizon: 1h
components:
  jobs: {type: queue, needs: worker}
  worker: {needs: cache, startup: 0s}
  cache: {type: cache, hits: 99%, hits_for: [browse], needs: db}
  db: {replicas: 1, capacity: 50/s, takes: 20ms}
capabilities: {browse: cache, buy: jobs, pay: db}
users: {shoppers: {rate: 30/s, uses: [browse, buy, pay]}}
faults: {crash: {at: 5min, for: 10min, down: worker}}
expect:
  wait: {lag_peak: jobs, is: 595s..610s}
  paid: {outage: pay, is: 0s}
