# For 30 minutes, 60 messages a second come for a ledger that does 40. The waits grow by a third of the time.
scenario: queues-share-a-consumer
horizon: 2h
components:
  deposits: {type: queue, takes: 1ms, needs: ledger}
  withdrawals: {type: queue, takes: 1ms, needs: ledger}
  ledger: {replicas: 2, takes: 25ms, capacity: 40/s, startup: 0s}
capabilities: {deposit: deposits, withdraw: withdrawals}
users: {traders: {rate: 60/s, uses: [deposit, withdraw]}}
faults: {machine: {at: 5min, for: 30min, down: ledger/0}}
expect:
  deposits-wait: {lag_peak: deposits, is: 9min..11min}
  withdrawals-wait: {lag_peak: withdrawals, is: 9min..11min}
  # 36,000 messages drain at 80/s - 60/s.
  drains: {from: {done: machine}, until: {drained: deposits}, is: 27min..33min}
