# For 20 minutes, 30 messages a second come for 20. The last of them waits for 12,000.
scenario: inflow-follows-its-curve
horizon: 2h
components:
  jobs: {type: queue, queue: {inflow: {points: [{at: 0s, level: 100%}, {at: 5min, level: 100%}, {at: 5min1s, level: 300%}, {at: 25min, level: 300%}, {at: 25min1s, level: 100%}]}}, needs: worker}
  worker: {replicas: 1, capacity: 20/s}
capabilities: {order: {needs: [jobs: {within: 2min}]}}
users: {buyers: {rate: 10/s, uses: order}}
expect:
  wait: {lag_peak: jobs, is: 595s..605s}
