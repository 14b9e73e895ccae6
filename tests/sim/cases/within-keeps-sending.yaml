# The need that limits the wait also sends the messages. 36 a second come for 20, so the wait passes 5 minutes after
# 300 s / (1 - 20 / 36) = 675 s. Late requests still leave their messages.
scenario: within-keeps-sending
horizon: 12h
components:
  web: {takes: 5ms, timeout: 2s, needs: [jobs: {within: 5min}]}
  jobs: {type: queue, takes: 1ms, needs: worker}
  worker: {replicas: 2, takes: 50ms, capacity: 20/s, startup: 0s}
capabilities: {order: web}
users: {people: {rate: 36/s, uses: order}}
faults: {crash: {at: 5min, for: 1h, down: worker/0}}
expect:
  late: {from: {started: crash}, until: {down: order}, is: 640s..720s}
  wait: {lag_peak: jobs, is: 25min..28min}
