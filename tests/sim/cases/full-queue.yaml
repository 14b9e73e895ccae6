scenario: full-queue
# A queue that can store half an hour's messages refuses more, until somebody receives them again. While the receivers do two
# thirds of the work, it refuses a third of the messages.
components:
  orders: {type: queue, queue: {full_after: 30min}, needs: mailer}
  mailer: {startup: 0s, capacity: 1/s, takes: 1s}
capabilities: {order: orders}
users: {people: {rate: 1/s, uses: order}}
faults:
  crash: {at: 10min, for: 1h, down: mailer}
  slow: {at: 3h, for: 3h, slow: mailer, by: 3x}
expect:
  # 1,800 random arrivals take 30 minutes, with a standard deviation of 42 s.
  full: {from: {started: crash}, until: {down: order}, is: 28min..32min15s}
  works-again: {from: {done: crash}, until: {up: order}, is: 0s..15s}
  # At a third of the inflow, that deviation is 220 s.
  refuses-some: {from: {started: slow}, until: {degraded: order}, is: 79min..103min}
