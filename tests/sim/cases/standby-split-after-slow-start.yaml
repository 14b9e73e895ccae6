# Users are served by the standby long before the old primary has started. The run must still see both of them write.
scenario: standby-split-after-slow-start
places: [a, b]
components:
  db: {type: database, in: a, startup: 45min, standby: {in: b, takes: 10s, fenced: false}}
capabilities: {write: db}
users: {people: {rate: 1/s, uses: write}}
faults: {crash: {at: 1min, for: 5min, down: db/0}}
expect:
  both-write: {split_brain: db, is: 1s..}
