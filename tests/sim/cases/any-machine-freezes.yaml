# A frozen replica keeps the 600 requests of 30 s. It serves them at 25/s while 20/s are new, so all
# its requests time out for another two minutes. The other three replicas answer theirs in time.
scenario: any-machine-freezes
horizon: 5min
components:
  small: {replicas: 4, capacity: 25/s, takes: 40ms, health_check: {disabled: true}}
capabilities: {stale: small}
users: {hurried: {rate: 80/s, uses: stale, patience: 1s}}
faults: {stop: {at: 1min, every: 1h, for: 30s, cut_off: any machine, frozen: true}}
expect:
  own-backlog: {failed: stale, is: 2400..3600}
  others-answer: {outage: stale, is: 0s}
