# Writes hang while a synchronous standby is down. They hold the threads that reads need, and go on when it is back.
scenario: writes-wait-for-standby
horizon: 5min
places: [a, b]
components:
  web: {replicas: 1, threads: 8, backlog: 0, timeout: 10min, needs: [db: {only_for: buy}]}
  db: {replicas: 1, in: a, startup: 0s, standby: {in: b, sync: true}}
capabilities: {browse: web, buy: web}
users: {people: {rate: 20/s, uses: [browse, buy], patience: 3s}}
faults: {loss: {at: 1min, for: 1min, down: db/standby}}
expect: {readers-wait-too: {outage: browse, is: 56s..62s}}
