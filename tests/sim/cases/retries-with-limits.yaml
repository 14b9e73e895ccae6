# Without retries of errors, 30 % of errors reach the users, but a refused call is still retried. A deadline of 2.5 s
# leaves three of six attempts of 1 s.
scenario: retries-with-limits
horizon: 10min
components:
  strict: {retries: {attempts: 3, errors: false}, needs: erring}
  erring: {}
  balancer: {retries: {attempts: 1, errors: false}, needs: halved}
  halved: {health_check: 1h}
  hurried: {retries: {attempts: 5, deadline: 2500ms}, needs: hanging}
  hanging: {replicas: 1}
capabilities: {one: strict, two: balancer, three: hurried}
users: {people: {rate: 60/s, uses: [one, two, three]}}
faults:
  errors: {at: 0s, failing: erring, share: 30%}
  crash: {at: 0s, down: halved/0}
  hang: {at: 0s, slow: hanging, by: 5s}
expect:
  errors-are-final: {success_ratio: one, is: 68%..72%}
  refusals-are-retried: {success_ratio: two, is: 73%..77%}
  deadline: {arrived: hanging, is: 34500..37500}
