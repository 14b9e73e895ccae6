# The backlog of front floods prices, and retries keep it overloaded. Exact runs give 454 s.
scenario: backlog-floods-a-healthy-component
places: [a, b]
components:
  front:
    in: [a, b]
    replicas: 8
    threads: 50
    takes: 2ms
    timeout: 5s
    needs: [prices, orders, idle-0, idle-1, idle-2, idle-3, idle-4]
  prices:
    in: [a, b]
    replicas: 4
    capacity: 44/s
  orders:
    in: [a, b]
    replicas: 4
    takes: 3ms
    timeout: 5s
    needs: store
  store:
    type: database
    in: a
    capacity: 214/s
    standby: {in: b, sync: true, optional: true, takes: 45s}
  idle-0: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-1: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-2: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-3: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-4: {in: [a, b], replicas: 2, takes: 0.2ms}
horizon: 10min
capabilities:
  buy:
    needs: front
users:
  people:
    rate: 60/s
    uses: buy
    retries: {attempts: 3, backoff: 500ms}
faults:
  trouble: {at: 2min, slow: orders, by: 20s, for: 50s}
expect:
  collapses: {longest_outage: buy, is: 386s..480s}
