# Two services on one processor. Write the processor as a component with a `capacity`, and call it once for each 5 ms
# of work.
# This predicts the errors and the recovery of two real gunicorn services. Their p95 at rest is higher, because their
# work varies.
scenario: shared-core
horizon: 110s
types: {service: {replicas: 1}}
components:
  api: {takes: 1ms, threads: 4, backlog: 2048, timeout: 10min, needs: [core: {calls: 4x}]}
  exporter: {takes: 1ms, threads: 8, backlog: 2048, timeout: 10min, needs: [core: {calls: 40x}]}
  core: {takes: 5ms, capacity: 200/s}
capabilities: {browse: api, export: exporter}
users:
  clients: {rate: 10/s, uses: browse, patience: 3s}
  analysts: {rate: 1/s, uses: export, patience: 3s}
faults: {rush: {at: 20s, for: 30s, busy: analysts, by: 6x}}
expect:
  slower: {response_p95: browse, is: 200ms..500ms}
  no-errors: {failed: browse, is: 0}
  exports-time-out: {success_ratio: export, is: 10%..50%}
