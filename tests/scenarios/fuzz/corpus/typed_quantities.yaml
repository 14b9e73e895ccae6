scenario: typed
title: >
  As people
  type it
horizon: 2 h 5 min
components:
  web: &web
    capacity: 1,000/s..10k/s
    startup: between 1 min 30 s and 2 min
    price: 8,000 USD/month
  api: {<<: [*web, {data: 1.5 GB}], price: "$1.5M a year"}
capabilities: {buy: {needs: [web, api], value: USD 2, slo: 99.9 %}}
users: {people: {rate: 300 requests per second, uses: buy}}
faults: {crash: {every: 6mo, for: 3 days, down: web}}
