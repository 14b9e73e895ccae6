# The web servers cannot reach their only database for 30 minutes, so nobody can order. The same fault written as `slow`
# by 5s gives that answer.
scenario: partition
places: [zone-a, zone-b]
components:
  web: {in: zone-a, needs: store}
  store: {type: database, in: zone-b}
capabilities: {order: web}
users: {buyers: {rate: 10/s, uses: order}}
faults:
  link-lost: {at: 5min, for: 30min, cut_off: zone-a, towards: zone-b}
expect:
  no-orders: {outage: order, is: 29min..32min}
