# One of four replicas is lost for 10 min. Checks remove it within 2 s, but each caller sends it a quarter of its calls
# until it leaves or the replica is back.
scenario: callers-stay-with-a-replica
horizon: 15min
types:
  store: {replicas: 4, health_check: {every: 1s, misses: 1, timeout: 500ms}}
components:
  crashed: {type: store}
  silent: {type: store}
  prompt: {needs: crashed}
  slow: {needs: {crashed: {leaves_after: 2min}}}
  stuck: {needs: {crashed: {leaves_after: never}}}
  waiting: {needs: {silent: {leaves_after: 4min}}}
  retrying: {needs: {silent: {leaves_after: never, retries: {attempts: 1, next_replica: true}}}}
  early: {needs: {silent: {leaves_after: 1ms}}}
  late: {needs: {silent: {leaves_after: never, returns_after: 1min}}}
  gone: {needs: {silent: {leaves_after: 4min, returns_after: 1min}}}
capabilities: {a: prompt, b: slow, c: stuck, d: waiting, e: retrying, f: early, g: late, h: gone}
users: {people: {rate: 800/s, uses: [a, b, c, d, e, f, g, h]}}
faults:
  crash: {at: 1min, for: 9min, down: crashed/1}
  cut: {at: 1min, for: 10min, cut_off: silent/1}
expect:
  others-leave: {lost_time: a, is: ..0.5s}
  a-quarter-of-two-minutes: {lost_time: b, is: 28s..32s}
  until-it-has-started-again: {lost_time: c, is: 143s..157s}
  a-quarter-of-four-minutes: {lost_time: d, is: 57s..63s}
  the-next-replica-answers: {lost_time: e, is: 0s}
  no-faster-than-checks: {lost_time: f, is: 0.05s..0.5s}
  a-quarter-of-eleven-minutes: {lost_time: g, is: 157s..173s}
  who-has-left-does-not-wait: {lost_time: h, is: 57s..63s}
