scenario: card-payments
about: A payment gateway with two acquirers.
places: [eu/zone-a, eu/zone-b, eu/zone-c]
components:
  gateway:
    in: eu
    replicas: 6
    needs: [ledger, acquiring: {timeout: 3s}, fraud-check: {optional: true, timeout: 200ms}]
  ledger: {type: database, in: eu, replicas: 3, quorum: majority}
  acquiring: {one_of: [acquirer-a, acquirer-b]} # the first that works
  acquirer-a: {type: external, takes: 300ms}
  acquirer-b: {type: external, takes: 500ms, price: 30kEUR}
  fraud-check: {type: external, takes: 50ms}
capabilities:
  pay: {needs: gateway, slo: {target: 99.95%, rto: 2min}, value: 2EUR, title: paying}
users:
  customers: {rate: 150/s, uses: pay}
faults:
  zone-lost: {every: 2y, for: 2h, down: eu/zone-a}
  a-down: {every: 60d, for: 45min, down: acquirer-a}
  b-down: {every: 60d, for: 45min, down: acquirer-b}
  a-errors: {every: 90d, for: 30min, failing: acquirer-a, share: 30%}
  fraud-slow: {every: 30d, for: 1h, slow: fraud-check, by: 5s}
variants:
  one-acquirer: {components: {acquiring: {one_of: [acquirer-a]}}}
