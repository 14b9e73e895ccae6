# The limit rises from 10/s to 100/s in ten steps of a minute, so 45 % of the requests of ten minutes are refused.
scenario: ramp-lets-users-back-in
horizon: 30min
components:
  web: {capacity: 200/s, startup: 0s}
capabilities: {buy: web}
users: {buyers: {rate: 100/s, uses: buy}}
faults: {crash: {at: 1min, for: 4min, down: web}}
teams:
  on-call:
    watches: {down: web}
    detection: 0s
    runbook:
      close: {pause: web}
      reopen: {after: close, takes: 5min, throttle: web, by: 10/s, ramp: 10min}
expect:
  closed-and-ramped: {lost_time: buy, is: 9min..10min}
variants:
  # From 10/s to 190/s: the first five steps refuse 90, 70, 50, 30 and 10 %.
  steeper:
    teams: {on-call: {runbook: {reopen: {ramp: {over: 10min, to: 190/s}}}}}
    expect: {closed-and-ramped: {is: 7min..8min}}
