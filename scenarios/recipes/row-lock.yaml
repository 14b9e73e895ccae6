# A row lock. Write the row as a component with one thread. A long transaction makes it `slow`, and its waiters take
# all connections of the database. `cut_off` would be wrong: it loses the calls instead of queueing them.
scenario: row-lock
horizon: 5min
components:
  db: {replicas: 1, threads: 20, timeout: 10min, needs: [row: {only_for: buy}]}
  row: {replicas: 1, threads: 1, takes: 2ms}
capabilities: {buy: db, browse: db}
users: {people: {rate: 50/s, uses: {buy: 10%, browse: 90%}, patience: 3s}}
faults: {long-transaction: {at: 1min, for: 1min, slow: row, by: 100000x}}
expect: {readers-wait-too: {outage: browse, is: 45s..65s}}
