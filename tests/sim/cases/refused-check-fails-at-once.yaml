# A check of a crashed process does not wait for its timeout: three misses take 2 s to 3 s. One of a frozen process waits 20 s more.
# With a factor of 1.6, the attempts to restart come after 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 s.
scenario: refused-check-fails-at-once
horizon: 3min
places: [a, b]
types: {paired: {replicas: 1, in: a, health_check: {every: 1s, timeout: 20s}, standby: {in: b, takes: 0s}}}
components:
  crashed: {type: paired}
  stopped: {type: paired}
  channel: {needs: server, halts_after: 0s, startup: 0s, restart_backoff: {first: 1s, factor: 1.6x}}
  server: {startup: 0s, health_check: {disabled: true}}
capabilities: {one: crashed, two: stopped, three: channel}
users: {people: {rate: 60/s, uses: [one, two, three], patience: 200ms}}
faults:
  crash: {at: 1min, for: 30s, down: [crashed, server]}
  stop: {at: 1min, for: 30s, cut_off: stopped, frozen: true}
expect:
  refused: {failed: one, is: 25..80}
  silent: {outage: two, is: 21s..24s}
  backs-off: {outage: three, is: 42s..44s}
