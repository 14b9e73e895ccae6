# Ten replicas serve 500/s. The surge brings 900/s, and new replicas need 90 s.
scenario: autoscaler-sees-even-load
components:
  portal:
    replicas: 10..80
    capacity: 50/s
    takes: 20ms
    startup: 90s
    timeout: 10s
    crashes_above: 150
    needs: [flags, texts, logos, fonts, dates, rooms, names]
  flags: {replicas: 2, takes: 0.1ms}
  texts: {replicas: 2, takes: 0.1ms}
  logos: {replicas: 2, takes: 0.1ms}
  fonts: {replicas: 2, takes: 0.1ms}
  dates: {replicas: 2, takes: 0.1ms}
  rooms: {replicas: 2, takes: 0.1ms}
  names: {replicas: 2, takes: 0.1ms}
capabilities: {look-up: portal}
users:
  pupils: {rate: 300/s, uses: look-up, retries: {attempts: 2, backoff: 1s}}
faults:
  results-day: {at: 10min, for: 4min, busy: pupils, by: 3x}
horizon: 15min
expect:
  scales-only-after-the-surge: {longest_outage: look-up, is: 1min..5min}
