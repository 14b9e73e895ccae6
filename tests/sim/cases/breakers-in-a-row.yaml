# Calls that reach a hanging service in 110 s, with timeouts of 1 s and a cool-down of 10 s. A breaker needs its five
# failures, and ten more calls are under way by then. Afterwards, one trial or the ten calls of a second pass every 11 s.
# Eight breakers each need five failures. With 10 % of errors, five in a row are too rare to open one.
scenario: breakers-in-a-row
horizon: 110s
types: {service: {replicas: 1}}
components:
  careful: {needs: a, breaker: {after: 5, cool_down: 10s, trials: 1}}
  bold: {needs: b, breaker: {after: 5, cool_down: 10s}}
  forked: {needs: c, threads: 8, breaker: {after: 5, cool_down: 10min, callers: 8}}
  calm: {needs: d, breaker: {after: 5}}
  a: {}
  b: {}
  c: {}
  d: {}
capabilities: {one: careful, two: bold, three: forked, four: calm}
users: {people: {rate: 40/s, uses: [one, two, three, four]}}
faults:
  hang: {at: 0s, slow: [a, b, c], by: 5s}
  errors: {at: 0s, failing: d, share: 10%}
expect:
  single-trials: {arrived: a, is: 17..32}
  all-pass: {arrived: b, is: 85..145}
  each-counts: {arrived: c, is: 40}
  stays-closed: {success_ratio: four, is: 86%..93%}
