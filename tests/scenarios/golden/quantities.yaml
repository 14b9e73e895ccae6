scenario: quantities
horizon: 2,5 h
places:
  z: {racks: 1.5, latency: 1e400s, bandwidth: 10Gb/s}
  y: {racks: 0, cooling: {heating: 0degC/min, trip: 40degF, normal: 24}}
components:
  web: {replicas: 12/s, takes: 5h30, queue_limit: 99999999999, startup: inf, price: 5MEUR}
  api: {replicas: 3.., takes: 5min..2min, startup: 2min.., capacity: 1,200/s, data: 2Gb, price: $5}
  worker: {replicas: ..5, takes: , startup: {from: 1s, mean: 5s}, rollout: {median: 1min}, restarts: yes}
users:
  u: {rate: 5 per second, uses: {v: 1.5x}, patience: 5mins, retries: {attempts: 3, jitter: 120%}}
