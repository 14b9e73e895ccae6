# For 20 minutes, four threads of 1.055 s sign 3.8 of the 6 messages that come each second: 1,200 s x (1 - 3.8 / 6) = 440 s.
scenario: consumer-waits-for-distant-threads
horizon: 1h
components:
  outbox: {type: queue, takes: 1ms, needs: sender}
  sender: {replicas: 2, takes: 10ms, threads: 16, timeout: 2min, needs: signer}
  signer: {replicas: 2, takes: 5ms, threads: 2, timeout: 2min, needs: vault}
  vault: {type: external, takes: 50ms}
capabilities: {withdraw: outbox}
users: {traders: {rate: 6/s, uses: withdraw}}
faults: {lag: {at: 2min, for: 20min, slow: vault, by: 1s}}
expect:
  wait: {lag_peak: outbox, is: 400s..480s}
