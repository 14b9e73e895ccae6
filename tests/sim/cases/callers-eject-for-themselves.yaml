# Each of twelve callers needs its own three failures.
scenario: callers-eject-for-themselves
horizon: 5min
types: {service: {health_check: {disabled: true}}}
components:
  shared: {replicas: 3, ejects: {after: 3, for: 1h}}
  separate: {replicas: 3, ejects: {after: 3, for: 1h, callers: 12}}
capabilities: {one: shared, two: separate}
users: {people: {rate: 40/s, uses: [one, two]}}
faults: {loss: {at: 0s, down: [shared/0, separate/0]}}
expect:
  once: {failed: one, is: 3}
  twelve-times: {failed: two, is: 36}
