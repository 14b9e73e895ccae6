# Two of three replicas are lost. One retry on another replica reaches the third with 1/3 + 2/3 * 1/2, and two always do.
# A crash resets its requests, so they are retried at once.
scenario: retries-on-next-replica
horizon: 5min
types: {blind: {replicas: 3, takes: 200ms, health_check: {disabled: true}}}
components:
  once: {retries: {attempts: 1, next_replica: true}, needs: a}
  twice: {timeout: 1min, retries: {attempts: 2, next_replica: true}, needs: b}
  a: {type: blind}
  b: {type: blind}
capabilities: {one: once, two: twice}
users: {people: {rate: 100/s, uses: [one, two], patience: 1s}}
faults:
  loss: {at: 0s, down: [a/0, a/1]}
  crash: {at: 1min, down: [b/0, b/1]}
expect:
  two-thirds: {success_ratio: one, is: 65%..69%}
  always: {failed: two, is: 0}
