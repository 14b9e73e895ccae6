# Cells. With `shard_size: 1`, each user belongs to one alternative of `one_of` and never moves. Put a standby or a
# quorum inside the cell.
# The capability is only degraded, so a team must watch `{failing: buy}` or the cell. Objectives count for the users
# who are hit.
# For shards with a breaker each, write one cell for each shard: a component that calls it. For unequal load, such as
# a hot key, give the cells shares.
scenario: cells
places: [zone-a, zone-b, zone-c, zone-d]
components:
  router: {one_of: [cell-a, cell-b, cell-c, cell-d], shard_size: 1}
  cell-a: {in: zone-a}
  cell-b: {in: zone-b}
  cell-c: {in: zone-c}
  cell-d: {in: zone-d}
capabilities: {buy: router}
users: {people: {rate: 40/s, uses: buy}}
faults: {loss: {at: 10min, for: 8h, down: zone-a}}
expect: {a-quarter: {users_hit: buy, is: 25%}, all-day: {shard_outage: buy, is: 8h..9h}}
