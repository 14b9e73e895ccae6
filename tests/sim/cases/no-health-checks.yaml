# Without checks, a lost replica keeps its third of the requests, a new one gets its share as soon as it runs,
# the first alternative stays in use, and a standby does not take over.
scenario: no-health-checks
horizon: 10min
places: [a, b]
types: {blind: {health_check: {disabled: true}}}
components:
  web: {type: blind, replicas: 3}
  grown: {type: blind, replicas: 1, capacity: 5/s, shed_above: 1s, startup: 1s}
  choice: {type: blind, one_of: [first, second]}
  first: {}
  second: {}
  db: {type: blind, replicas: 1, in: a, standby: {in: b, takes: 1s}}
capabilities: {read: web, more: grown, pick: choice, write: db}
users: {people: {rate: 40/s, uses: [read, more, pick, write]}}
faults: {loss: {at: 0s, down: [web/0, first, db]}}
teams: {ops: {watches: {started: loss}, detection: 1s, runbook: {grow: {scale: grown, by: 4}}}}
expect:
  a-third: {success_ratio: read, is: 64%..69%}
  new-ones-serve: {success_ratio: more, is: 98%..}
  no-switch: {succeeded: pick, is: 0}
  no-takeover: {succeeded: write, is: 0}
