scenario: more-messages
# For two hours, 480/s come for workers that do 200/s. That is 2 million messages too many.
horizon: 12h
components:
  log: {type: queue, needs: workers}
  workers: {capacity: 100/s}
capabilities: {send: log, follow: {needs: {log: {within: 5min, calls: 0%}}}}
users: {senders: {rate: 160/s, uses: send}, readers: {rate: 10/s, uses: follow}}
faults: {surge: {at: 1h, for: 2h, busy: senders, by: 3x}}
expect:
  late: {from: {started: surge}, until: {down: follow}, is: 8min..9min} # 5 min late after 5 / (1 - 200/480)
  lag: {lag_peak: log, is: 2h47min..2h49min} # the last message of the surge waits for all before it
