# Even one entry would miss more often than stated. It must still expire behind a slow origin, and a short ttl must not
# slow down the run.
scenario: hits-beyond-expiry
horizon: 12min
components:
  tickers: {hits: 97%, ttl: 2s, coalesce: true, timeout: 30s, needs: origin}
  rare: {hits: 99%, ttl: 100ms, needs: store}
  origin: {takes: 100ms, health_check: {disabled: true}}
  store: {}
capabilities: {read: tickers, browse: rare}
users: {readers: {rate: 20/s, uses: read, patience: 3s}, browsers: {rate: 5/s, uses: browse}}
faults:
  slow: {at: 1min, for: 10min, slow: origin, by: 9s}
  lost: {at: 1min, for: 5min, down: store}
expect:
  half-fail: {success_ratio: read, is: 48%..60%} # 5 of each 11 s, for 10 of 12 minutes
  down-with-its-store: {outage: browse, is: 5min..7min}
