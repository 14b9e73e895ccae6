# A reset is no answer, so a caller that takes errors as final retries it: 50 % become 12.5 %.
scenario: resets-are-retried
horizon: 10min
components:
  web: {needs: {store: {retries: {attempts: 2, errors: false}}}}
  store: {}
capabilities: {buy: web}
users: {people: {rate: 20/s, uses: buy}}
faults: {resets: {at: 0s, for: 10min, failing: store, share: 50%, with: connection_reset}}
expect:
  retried: {success_ratio: buy, is: 86%..89%}
