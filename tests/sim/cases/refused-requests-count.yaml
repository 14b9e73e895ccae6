# With their retries, the clients send 24/s while they are refused. That is above the limit, so they never get back in.
scenario: refused-requests-count
horizon: 10min
components:
  proxy: {replicas: 1, rate_limit: {rate: 12/s, burst: 120, counts_refused: true}}
capabilities: {read: proxy}
users: {clients: {rate: 8/s, uses: read, retries: {attempts: 2, backoff: 1s}}}
faults: {surge: {at: 1min, for: 30s, busy: clients, by: 3x}}
expect:
  locked-out: {outage: read, is: 8min..}
variants:
  # The count fades from 240 to 120 within 14 s.
  retries-turned-off:
    teams: {on-call: {watches: {down: read}, detection: 3min, runbook: {calm: {set: clients, to: {retries: 0}}}}}
    expect: {locked-out: {is: 3min..4min}}
