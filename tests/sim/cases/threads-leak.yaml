# One request per second hangs for ten minutes, long after its user has left. After five minutes, all 300 threads are
# held, and pages that need no payment fail too.
scenario: threads-leak
horizon: 20min
components:
  web: {replicas: 3, threads: 100, needs: [payment: {only_for: buy, timeout: 10min}]}
  payment: {replicas: 1}
capabilities: {browse: web, buy: web}
users: {people: {rate: 100/s, uses: {browse: 99%, buy: 1%}, patience: 2s}}
faults: {hang: {at: 5min, cut_off: payment}}
expect: {exhausted: {from: {started: hang}, until: {down: browse}, is: 4min..6min}}
