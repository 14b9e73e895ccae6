# Checks detect a primary that hangs or only fails within 32 s, and the takeover takes a minute. A fault in the software
# of both copies leaves nothing to take over.
scenario: standby-replaces-what-hangs
horizon: 1h
places: [a, b]
types: {pair: {type: database, in: a, standby: b}}
components:
  hanging: {type: pair}
  erring: {type: pair}
  both: {type: pair, software: engine}
capabilities: {one: hanging, two: erring, three: both}
faults:
  hang: {at: 5min, for: 30min, slow: [hanging, engine], by: 60s}
  errors: {at: 5min, for: 30min, failing: erring}
expect:
  hangs: {outage: one, is: 75s..100s}
  fails: {outage: two, is: 75s..100s}
  shared: {outage: three, is: 29min..32min}
