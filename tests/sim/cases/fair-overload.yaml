# 16 replicas x 160/s = 2,560/s for 3,000/s: both capabilities get 85 %, whatever they are called.
scenario: fair-overload
horizon: 10min
places: [zone]
components: {web: {in: zone, replicas: 16, takes: 50ms, capacity: 160/s, threads: 50, backlog: 0}}
capabilities: {browse: web, checkout: web}
users: {shoppers: {rate: 3000/s, uses: {browse: 90%, checkout: 10%}}}
expect:
  one: {success_ratio: browse, is: 83%..88%}
  other: {success_ratio: checkout, is: 83%..88%}
