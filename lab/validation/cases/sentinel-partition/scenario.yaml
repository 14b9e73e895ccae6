scenario: sentinel-partition
about: Nothing reaches the Redis primary. Three sentinels promote its replica after 10 s. Only buy writes (timeout 2 s), and shares 16 threads with browse.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
places: [a, b]
components:
  web: {takes: 25ms..75ms, threads: 16, backlog: 2048, needs: [store: {only_for: buy, timeout: 2s}]}
  store: {in: a, takes: 1ms, health_check: {every: 1s, misses: 10, timeout: 1s}, standby: {in: b, takes: 1s}}
capabilities:
  browse: {needs: web}
  buy: {needs: web}
users:
  clients: {rate: 30/s, uses: [browse, buy], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, cut_off: store}
