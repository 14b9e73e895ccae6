# gRPC channels, which all threads share. Callers keep their `connections`, so new replicas get no requests. A `ttl`
# on the need renews them.
# Other settings of gRPC:
# - No keepalive and no health checks: `health_check: {disabled: true}`.
# - The server drops calls after their deadline: `shed_above` with that deadline.
# - A channel waits before it reconnects: write the channel as a component, as in crash-loop.yaml, with
#   `startup: 0s, restart_backoff: {first: 1s, factor: 1.6x, max: 2min}`. Python's gRPC also delays each attempt to
#   its next poll, every 5 s. After an outage of 30 s, it was back 10 s later than this predicts.
scenario: grpc
horizon: 10min
components:
  web: {needs: [stock: {connections: 4}]}
  stock: {replicas: 2, capacity: 20/s, shed_above: 500ms, startup: 10s}
capabilities: {look: web}
users: {people: {rate: 30/s, uses: look}}
faults: {rush: {at: 1min, busy: people, by: 2x}}
teams: {ops: {watches: {failing: look}, runbook: {more: {scale: stock, by: 2}}}}
expect: {scaling-does-not-help: {degraded: look, is: 8min30s..}}
