# One of three consumers gives only errors. Of twice the usual deliveries, two thirds succeed, which is enough.
scenario: broken-consumer-fails-its-share
horizon: 1h
components:
  jobs: {type: queue, needs: worker}
  worker: {replicas: 3}
capabilities: {order: jobs}
users: {people: {rate: 10/s, uses: order}}
faults: {errors: {at: 5min, for: 30min, failing: worker/0}}
expect:
  keeps-up: {lag_peak: jobs, is: 0s..5s}
