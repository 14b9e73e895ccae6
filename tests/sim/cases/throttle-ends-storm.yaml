# A limit below the capacity lets the queue drain and ends the retry storm; most requests succeed again.
scenario: throttle-ends-storm
horizon: 40min
components:
  web: {replicas: 1, capacity: 50/s, queue_limit: 500}
capabilities: {order: web}
users: {buyers: {rate: 30/s, patience: 2s, retries: 2, uses: order}}
faults:
  rush: {at: 5min, for: 1min, busy: buyers, by: 3x}
teams:
  on-call:
    watches: {down: order}
    runbook:
      limit: {takes: 5min, throttle: web, by: 40/s}
expect:
  storm-ends: {outage: order, is: 6min..12min}
