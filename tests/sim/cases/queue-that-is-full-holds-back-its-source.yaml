# jobs is full at minute 6, and first at minute 7. Both deliver again at minute 15.
scenario: queue-that-is-full-holds-back-its-source
horizon: 30min
components:
  web: {needs: first}
  first: {type: queue, queue: {max_length: 6000}, needs: relay}
  relay: {needs: jobs}
  jobs: {type: queue, queue: {max_length: 6000}, needs: worker}
  worker: {startup: 0s}
capabilities: {order: web, send: jobs}
users: {people: {uses: order, rate: 100/s}}
faults:
  loss: {at: 5min, for: 10min, down: worker}
expect:
  stopped: {outage: send, is: 530s..550s}
  refused: {outage: order, is: 470s..490s}
