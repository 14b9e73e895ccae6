# Nothing is answered for the 40 s of the cut, although the first request fails only after 30 s.
scenario: outage-begins-when-answers-stop
places: [a, b]
components:
  front:
    in: [a, b]
    replicas: 8
    threads: 50
    takes: 2ms
    timeout: 30s
    needs: [orders, prices, idle-0, idle-1, idle-2, idle-3, idle-4, idle-5]
  prices:
    in: [a, b]
    replicas: 4
    capacity: 86/s
    crashes_above: 200
  orders:
    in: [a, b]
    replicas: 4
    takes: 3ms
    timeout: 30s
    needs: store
  store:
    type: database
    in: a
    capacity: 393/s
    standby: {in: b, sync: true, optional: true, takes: 20s}
  idle-0: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-1: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-2: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-3: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-4: {in: [a, b], replicas: 2, takes: 0.2ms}
  idle-5: {in: [a, b], replicas: 2, takes: 0.2ms}
horizon: 10min
capabilities:
  buy:
    needs: front
users:
  people:
    rate: 100/s
    uses: buy
    retries: {attempts: 2, backoff: 500ms}
faults:
  trouble: {at: 2min, cut_off: orders, for: 40s}
expect:
  the-whole-cut: {longest_outage: buy, is: 39s..46s}
