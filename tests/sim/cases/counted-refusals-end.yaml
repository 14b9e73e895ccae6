# The count is near 1,860 after the surge, and fades towards 1,000 within 10 s. It is below the limit after about 22 s.
scenario: counted-refusals-end
horizon: 5min
components:
  proxy: {replicas: 1, rate_limit: {rate: 110/s, burst: 1100, counts_refused: true}}
  other: {replicas: 1, rate_limit: {rate: 400/s, burst: 50, counts_refused: true}}
capabilities: {read: proxy, write: other}
users: {readers: {rate: 100/s, uses: read}, writers: {rate: 200/s, uses: write}}
faults: {surge: {at: 1min, for: 20s, busy: readers, by: 2x}}
expect:
  lockout-ends: {outage: read, is: 30s..60s}
  packets-pass: {success_ratio: write, is: 99%..}
