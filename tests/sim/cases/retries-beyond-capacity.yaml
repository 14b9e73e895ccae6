# Retries add no capacity: 600 of 3,000 requests per second fail, so 360,000 in all. An attempt is refused with the
# probability p = 0.2^(1/4). At the end, 3,000 (5p + 10p² + 20p³) = 41,400 users still wait, and 600 are being served.
scenario: retries-beyond-capacity
horizon: 10min
components:
  web: {replicas: 20, capacity: 120/s, takes: {mean: 50ms}, threads: 30, backlog: 0, needs: [catalogue: {timeout: 5s}]}
  catalogue: {takes: {mean: 20ms}}
capabilities: {browse: web}
users: {shoppers: {rate: 3000/s, uses: browse, patience: 10s, retries: {attempts: 3, backoff: 5s}}}
expect:
  the-excess-fails: {failed: browse, is: 308000..328000}
