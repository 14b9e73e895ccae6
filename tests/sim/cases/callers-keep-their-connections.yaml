# Four of twelve connections lead to the failing replica. Each caller needs its own three failures
# before it moves its connections. Six connections can belong to only six callers.
scenario: callers-keep-their-connections
horizon: 5min
types: {service: {health_check: {disabled: true}}}
components:
  to-shared: {needs: [shared: {connections: 12}]}
  to-separate: {needs: [separate: {connections: 12}]}
  to-few: {needs: [few: {connections: 6}]}
  shared: {replicas: 3, ejects: {after: 3, for: 1h}}
  separate: {replicas: 3, ejects: {after: 3, for: 1h, callers: 12}}
  few: {replicas: 3, ejects: {after: 3, for: 1h, callers: 12}}
capabilities: {one: to-shared, twelve: to-separate, six: to-few}
users: {people: {rate: 60/s, uses: [one, twelve, six]}}
faults: {errors: {at: 1min, failing: [shared/0, separate/0, few/0]}}
expect:
  once: {failed: one, is: 3}
  four-times: {failed: twelve, is: 12}
  twice: {failed: six, is: 6}
