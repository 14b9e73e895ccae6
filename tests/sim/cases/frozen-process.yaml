# A frozen process answers at once when it goes on, where TCP would wait until second 51 of a cut. It
# then serves the 600 requests whose callers have left: 30 s at 40/s, of which 20/s are new. A
# liveness check ends a freeze after 2 s to 3 s.
scenario: frozen-process
horizon: 5min
components:
  patient: {replicas: 1, timeout: 10min, needs: [quick: {connect_timeout: 1s}]}
  quick: {replicas: 1}
  small: {replicas: 1, capacity: 40/s, takes: 25ms}
  watched: {replicas: 1, startup: 5s, health_check: {every: 1s, misses: 2, timeout: 1s, restarts: true}}
capabilities: {waits: patient, stale: small, restarts: watched}
users:
  waiting: {rate: 5/s, uses: waits, patience: 35s}
  hurried: {rate: 40/s, uses: [stale, restarts], patience: 1s}
faults: {stop: {at: 1min, for: 30s, cut_off: [quick, small, watched], frozen: true}}
expect:
  no-back-off: {failed: waits, is: 0}
  serves-in-vain: {outage: stale, is: 50s..70s}
  restart-cures: {outage: restarts, is: 6s..10s}
