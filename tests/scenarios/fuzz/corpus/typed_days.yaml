bad_days: typed
days:
  - &day {name: one, every: 6 months, phases: [{down: any zone, for: 1 h 30 min}]}
  - {<<: *day, name: two, every: 2w}
  - {<<: *day, name: three, every: 6m}
