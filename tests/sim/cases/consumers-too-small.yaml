# A queue falls behind when its consumers take less than what comes.
scenario: consumers-too-small
horizon: 1h
components:
  log: {type: queue, needs: workers}
  workers: {capacity: 20/s}
capabilities: {send: log, follow: {needs: {log: {within: 5min, calls: 0%}}}}
users: {senders: {rate: 80/s, uses: send}, readers: {rate: 10/s, uses: follow}}
expect:
  accepts: {outage: send, is: 0s}
  late: {until: {down: follow}, is: 9min..11min}
