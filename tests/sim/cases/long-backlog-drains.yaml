# An hour at 110 % of the capacity leaves six minutes of abandoned work. At 80 % it takes half an hour to drain, with a
# queue as with a pool of threads.
scenario: long-backlog-drains
horizon: 3h
components:
  queued: {replicas: 4, capacity: 500/s}
  pooled: {replicas: 4, threads: 50, takes: 100ms}
capabilities: {one: queued, two: pooled}
users: {people: {rate: 3200/s, uses: [one, two], patience: 1s}}
faults: {rush: {at: 10min, for: 1h, busy: people, by: 1.375x}}
expect:
  queue: {from: {done: rush}, until: {up: one}, is: 29min..31min}
  threads: {from: {done: rush}, until: {up: two}, is: 29min..31min}
