# A sweep of version 0.1 whose paths and values all change.
sweep: every-axis
scenario: every-kind.yaml
set: [components.store.standby.promotion=1min]
vary:
  members: {set: components.store.quorum.members, values: [3, 5]}
  workers: {set: components.shop.service.workers, values: [10, 20]}
draw:
  election: {set: components.store.quorum.election_timeout.uniform.to, range: 2s..4s}
  work: {set: operators.shop.runbook.promote.takes, one_of: [1min, 2min]}
runs: 2
shard_runs: 4
measures:
  outage: {name: outage, capability: shop, at_most: 1min}
  lost: {name: members_off_peak, component: store, value: 2, tolerance: 1}
