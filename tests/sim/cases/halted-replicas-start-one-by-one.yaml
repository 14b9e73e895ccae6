# Each of 50 replicas needs between 1 and 21 minutes to start, so going from 20 % to 80 % takes about 12 minutes, as
# after `down: web`.
scenario: halted-replicas-start-one-by-one
horizon: 1h
components:
  web: {replicas: 50, needs: store, halts_after: 10s, startup: 1min..21min}
  store: {}
capabilities: {order: web}
users: {buyers: {rate: 10/s, uses: order}}
faults:
  crash: {at: 5min, for: 5min, down: store}
expect:
  one-by-one: {from: {all: [{done: crash}, {up: web, share: 20%}]}, until: {up: web, share: 80%}, is: 7min..17min}
