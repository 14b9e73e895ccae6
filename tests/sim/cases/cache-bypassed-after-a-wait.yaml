# Callers wait 500 ms for a frozen or slow cache, and then ask the store. A refusing replica costs no wait and no
# error. A frozen cache keeps its entries, so the store gets 200 requests while it is frozen and 10 % of the other 1000.
scenario: cache-bypassed-after-a-wait
horizon: 2min
types: {memo: {type: cache, hits: 90%, bypass_after: 500ms, health_check: {disabled: true}}}
components:
  whole: {type: memo, needs: store}
  sharded: {type: memo, replicas: 2, shard_size: 1, needs: other}
  late: {type: memo, needs: other}
  halved: {type: memo, replicas: 2, needs: other}
  store: {}
  other: {}
capabilities: {one: whole, two: sharded, three: late, four: halved}
users: {people: {rate: 40/s, uses: [one, two, three, four], patience: 1s}}
faults:
  stop: {at: 20s, for: 20s, cut_off: [whole, sharded/0], frozen: true}
  delay: {at: 0s, slow: late, by: 5s}
  crash: {at: 20s, down: halved/0}
expect:
  none-fails: {failed: people, is: 0}
  waits: {response_p95: one, is: 500ms..520ms}
  shard-waits: {response_p95: two, is: 500ms..520ms}
  slow-one-is-given-up: {response_p50: three, is: 500ms..520ms}
  refusal-is-quick: {response_p99: four, is: ..20ms}
  keeps-its-entries: {arrived: store, is: 240..370}
