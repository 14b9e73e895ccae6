# For 30 minutes, 30 messages a second need a provider that admits 10. The wait grows by two thirds of the time.
scenario: consumer-meets-the-limit-of-its-fallback
horizon: 2h
components:
  outbox: {type: queue, takes: 1ms, needs: sender}
  sender: {takes: 20ms, threads: 8, timeout: 30s, needs: rpc}
  rpc: {one_of: [main, spare]}
  main: {type: external, takes: 50ms}
  spare: {type: external, takes: 50ms, rate_limit: 10/s}
capabilities: {withdraw: outbox}
users: {traders: {rate: 30/s, uses: withdraw}}
faults: {outage: {at: 5min, for: 30min, down: main}}
expect:
  wait: {lag_peak: outbox, is: 19min..21min}
