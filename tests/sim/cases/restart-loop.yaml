# A short rush makes the liveness probes restart all replicas. Each comes back alone, gets all the load and is restarted
# again, until the team limits the traffic and raises the limit in steps.
scenario: restart-loop
horizon: 1h
components:
  web:
    replicas: 6
    capacity: 20/s
    startup: 30s..2min
    health_check: {every: 5s, timeout: 1s, restarts: true}
capabilities: {order: web}
users: {buyers: {rate: 100/s, uses: order, patience: 2s}}
faults: {rush: {at: 5min, for: 1min, busy: buyers, by: 2x}}
teams:
  on-call:
    watches: {started: rush}
    detection: 20min
    runbook:
      limit: {throttle: web, by: 10/s}
      raise: {after: limit, takes: 5min, throttle: web, by: 70/s}
      lift: {after: raise, takes: 5min, restart: web}
expect:
  outlasts-the-rush: {outage: order, is: 22min..25min30s}
  lifted: {from: {done: on-call/lift}, until: {up: order}, is: ..30s}
