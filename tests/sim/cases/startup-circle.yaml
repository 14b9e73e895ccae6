# Each needs the other to start. Either can crash alone, but after both have, only a bypass brings them back.
scenario: startup-circle
horizon: 3h
components:
  names: {needs: [registry: {only_for: startup}]}
  registry: {needs: [names: {only_for: startup}]}
capabilities: {deploy: registry}
faults:
  one: {at: 10min, for: 1min, down: names}
  both: {at: 1h, for: 1min, down: [names, registry]}
teams:
  on-call:
    watches: {started: both}
    detection: 1h
    runbook: {by-hand: {bypass: names/registry}}
expect:
  names: {downtime: names, is: 63min}
  registry: {downtime: registry, is: 62min}
