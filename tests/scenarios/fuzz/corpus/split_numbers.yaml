scenario: split
components:
  web: {price: 100,000 USD, threads: 1,000, timeout: 1,5 s, <<: 5}
  api: {price: "1.500,00 EUR", needs: [web: {calls: 33,3%}], data: $1.5m}
faults: {crash: {every: 6m, for: 2h, down: web}}
