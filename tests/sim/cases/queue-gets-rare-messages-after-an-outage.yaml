# The first message comes within two minutes of minute 31, and waits for 6 to 8 minutes. The backlog needs as
# long to drain, and is too late for all but two minutes at each end.
scenario: queue-gets-rare-messages-after-an-outage
horizon: 1h
components:
  web: {needs: [db, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, needs: worker}
  worker: {startup: 0s}
capabilities: {order: {needs: web}, send: {needs: {jobs: {within: 2min}}}}
users: {people: {uses: order, rate: 2/min}}
faults:
  loss: {at: 31min, for: 8min, down: worker}
  errors: {at: 0s, for: 31min, down: db}
expect: {stopped: {outage: send, is: 8min..12min}}
