scenario: first
places: [zone-a, zone-b]
components:
  web: {in: [zone-a, zone-b], replicas: 4, needs: [database, payment: {only_for: buy}]}
  database: {type: database, in: zone-a}
  payment: {type: external, takes: 400ms}
capabilities:
  browse: {needs: web, slo: 99.99%, title: browsing}
  buy: {needs: web, slo: 99.9%, value: 50EUR, title: buying}
users:
  shoppers: {rate: 100/s, uses: {browse: 95%, buy: 5%}}
faults:
  zone-a-lost: {every: 2y, for: 2h, down: zone-a}
  payment-down: {every: 90d, for: 45min, down: payment}
variants:
  standby: {components: {database: {standby: zone-b}}}
