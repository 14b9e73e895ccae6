# The deadline of the retries ends the attempts at a frozen cache. The caller still goes on without it.
scenario: cache-bypassed-after-the-deadline-of-its-retries
horizon: 1min
components:
  web: {needs: {memo: {timeout: 300ms, retries: {attempts: 2, deadline: 300ms}}}}
  memo: {type: cache, hits: 90%, needs: store, health_check: {disabled: true}}
  store: {}
capabilities: {browse: web}
users: {people: {rate: 20/s, uses: browse}}
faults:
  stop: {at: 20s, for: 20s, cut_off: memo, frozen: true}
expect:
  none-fails: {failed: people, is: 0}
  waits-once: {response_p95: browse, is: 300ms..330ms}
