# Each fault needs another setting, which the team changes five minutes after it.
scenario: step-changes-a-setting
horizon: 20min
components:
  web: {needs: db, timeout: 1s}
  db: {replicas: 1, capacity: 100/s, queue_limit: 20}
capabilities: {buy: web}
users: {buyers: {rate: 50/s, uses: buy}}
faults: {trouble: {at: 1min, busy: buyers, by: 4x}}
teams:
  on-call:
    watches: {started: trouble}
    detection: 5min
    runbook: {change: {set: db, to: {capacity: 400/s}}}
expect:
  # Half of 200/s for five minutes.
  refused-until-then: {failed: buy, is: 28000..32000}
variants:
  timeout:
    components: {db: {capacity: null, queue_limit: null}}
    faults: {trouble: {busy: null, slow: db, by: 1500ms}}
    teams: {on-call: {runbook: {change: {set: web/db, to: {capacity: null, timeout: 3s}}}}}
    expect: {refused-until-then: {is: 14000..16000}}
  retries:
    faults: {trouble: {busy: null, by: null, failing: db, share: 20%}}
    teams: {on-call: {runbook: {change: {set: web, to: {capacity: null, retries: {attempts: 5, sticky: 0%}}}}}}
    expect: {refused-until-then: {is: 2700..3300}}
