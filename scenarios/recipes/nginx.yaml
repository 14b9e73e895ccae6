# An upstream of nginx with its defaults. One timeout ejects a replica for ten seconds, and the retries eject the
# others. So one slow endpoint takes down all of them.
# Other settings of nginx:
# - `max_fails=0`: omit `ejects`.
# - `worker_processes 4` without a `zone`: add `callers: 4` to `ejects`.
# - It stops retrying when its client leaves: give the retries a `deadline` as long as the users' `patience`.
# - `backup` and `weight`: `one_of: [main, spare]`, with shares for weights. Add a quick check,
#   `health_check: {every: 100ms, misses: 1}`, with the client's `timeout`.
# - `limit_conn 4`: a component with `threads: 4, backlog: 0`.
# - `limit_req` with `nodelay`: `rate_limit`.
# Similar proxies, which also need `health_check: {disabled: true}`:
# - Apache, `BalancerMember ... retry=60`: `ejects: {after: 1, for: 60s, errors: false}`, and the same retries.
# - Caddy, `max_fails 5`, `fail_duration 10s` and `unhealthy_status 5xx`: `ejects: {after: 5, within: 10s, for: 10s}`.
scenario: nginx
horizon: 5min
components:
  nginx: {timeout: 1s, retries: {attempts: 2, errors: false, next_replica: true}, needs: app}
  app:
    replicas: 3
    health_check: {disabled: true}
    ejects: {after: 1, within: 10s, for: 10s, errors: false}
    needs: [payment: {only_for: buy, timeout: 5s}]
  payment: {replicas: 1}
capabilities: {browse: nginx, buy: nginx}
users: {people: {rate: 30/s, uses: {browse: 90%, buy: 10%}}}
faults: {late: {at: 1min, for: 2min, slow: payment, by: 3s}}
expect: {browsing-fails-too: {failed: browse, is: 2000..3200}}
