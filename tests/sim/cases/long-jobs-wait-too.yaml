# Jobs of 10 minutes wait for the 90 minutes of an outage. Those that it breaks off are up to 10 minutes older.
scenario: long-jobs-wait-too
horizon: 8h
components:
  jobs: {type: queue, needs: worker}
  worker: {replicas: 2, threads: 100, takes: 10min, startup: 0s, timeout: 1h}
capabilities: {order: jobs}
users: {people: {rate: 3/min, uses: order}}
faults: {loss: {at: 1h, for: 90min, down: worker}}
expect:
  wait: {lag_peak: jobs, is: 89min..101min}
