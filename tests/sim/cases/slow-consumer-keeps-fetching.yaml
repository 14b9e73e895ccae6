# No balancer stands before a consumer, so missed health checks do not stop it. Each message takes 3 s longer.
scenario: slow-consumer-keeps-fetching
horizon: 1h
components:
  jobs: {type: queue, needs: worker}
  worker: {replicas: 2, threads: 100}
capabilities: {order: {needs: [jobs: {within: 5min}]}}
users: {people: {rate: 5/s, uses: order}}
faults: {lag: {at: 5min, for: 20min, slow: worker, by: 3s}}
expect:
  wait: {lag_peak: jobs, is: 2.5s..3.5s}
