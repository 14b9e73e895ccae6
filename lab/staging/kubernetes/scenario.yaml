# The shop of shop.yaml. Timeouts are those of ../compose/app.py, and the health check is the one that `chokepoint import`
# drafts. Guesses are marked G.
scenario: shop-on-kubernetes
places: [zone-a, zone-b, zone-c]
components:
  web:
    in: [zone-a, zone-b, zone-c]
    replicas: 3
    takes: 2ms # G
    startup: 0s # an agent cuts off the zone, so its pods keep running
    health_check: {every: 1s, misses: 3, timeout: 1s, node_grace: 40s..55s}
    rollout: {max_unavailable: 25%, max_surge: 25%}
    needs:
      features: {}
      redis: {only_for: cart, timeout: 500ms}
      postgres: {only_for: order, timeout: 2s}
  redis: {in: zone-a, replicas: 1, takes: 1ms, startup: 0s, scheduling: {node: node-1}} # G
  postgres: {type: database, in: zone-c, takes: 1ms, startup: 0s} # G
  features: {type: config, rollout: 0s} # each pod watches the file
capabilities: {cart: web, order: web}
users:
  customers: {rate: 20/s, patience: 1s, uses: [cart, order]}
faults:
  latency: {every: 30d, for: 20s, slow: postgres, by: 300ms}
  zone-loss: {every: 1y, for: 70s, down: zone-b}
  config-bloat: {every: 1y, for: 20s, bad_version: features}
  pod-kill: {every: 30d, for: 1s, down: web/0}
  release: {every: 7d, for: 1min, new_version: web}
  drain: {every: 30d, for: 1min, node_drain: redis}
