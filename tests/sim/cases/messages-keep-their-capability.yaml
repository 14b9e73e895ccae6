# Only the messages of orders need the ledger, so only they wait for it. The consumer of the others keeps up.
scenario: messages-keep-their-capability
horizon: 1h
components:
  web: {needs: [orders: {only_for: order}, clicks: {only_for: browse}]}
  orders: {type: queue, needs: booker}
  clicks: {type: queue, needs: counter}
  booker: {threads: 8, needs: store}
  counter: {threads: 8, needs: store}
  store: {needs: [ledger: {only_for: order}]}
  ledger: {startup: 0s}
capabilities: {browse: web, order: web}
users: {people: {rate: 30/s, uses: [browse, order]}}
faults: {crash: {at: 5min, for: 10min, down: ledger}}
expect:
  orders-wait: {lag_peak: orders, is: 10min..11min}
  clicks-do-not: {lag_peak: clicks, is: 0s}
