# Errors take the clients little time, so 92 to 99 messages per second still come. They fill the queue in minute 12.
scenario: queue-gets-the-messages-of-quick-clients
horizon: 30min
components:
  web: {needs: [db, slow, jobs]}
  db: {startup: 0s}
  jobs: {type: queue, queue: {max_length: 60000}, needs: worker}
  worker: {startup: 0s}
  slow: {takes: 1s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, clients: 100, think: 10ms}}
faults:
  loss: {at: 1min, for: 29min, down: worker}
  errors: {at: 1min, for: 29min, failing: db, share: 80%}
expect: {stopped: {outage: send, is: 18min..19min}}
