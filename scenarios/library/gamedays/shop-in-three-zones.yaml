# The shop of lab/staging/shop: HAProxy in front of an application in three zones, with PostgreSQL in zone-a, Redis in zone-b, a
# payment provider and a feature file. All connections are pooled. Timeouts and health checks are those of haproxy.cfg and
# app.py. Guesses are marked G.
scenario: shop-in-three-zones
places: [zone-a, zone-b, zone-c]
components:
  front:
    replicas: 1
    takes: 1ms # G
    needs: [app: {timeout: 2s}] # HAProxy does not repeat a request that it has sent
  app:
    in: [zone-a, zone-b, zone-c]
    replicas: 3
    takes: 2ms # G
    startup: 0s # an agent cuts off the zone, so its processes keep running
    health_check: {every: 1s, misses: 3, timeout: 1s}
    needs:
      features: {}
      redis: {only_for: cart, timeout: 500ms}
      payment: {only_for: order, timeout: 800ms}
      db: {only_for: order, timeout: 2s}
  redis: {in: zone-b, replicas: 1, takes: 1ms, startup: 0s} # G
  db: {type: database, in: zone-a, takes: 1ms, startup: 0s} # G
  payment: {type: external, takes: 1ms} # G
  features: {type: config, rollout: 0s} # each application watches the file
capabilities:
  cart: {needs: front, slo: {target: 99.9%, rto: 10s}, title: the cart}
  order: {needs: front, slo: {target: 99.9%, rto: 30s}, title: ordering}
users:
  customers: {rate: 20/s, patience: 1s, uses: [cart, order]}
faults:
  latency: {every: 30d, for: 20s, slow: db, by: 300ms}
  zone-loss: {every: 1y, for: 20s, down: zone-a}
  config-bloat: {every: 1y, for: 20s, bad_version: features}
  provider-slow: {every: 30d, for: 20s, slow: payment, by: 300ms}
  redis-slow: {every: 30d, for: 20s, slow: redis, by: 2s}
variants:
  # A false belief: without Redis, the application answers with an error.
  redis-optional: {components: {app: {needs: {redis: {optional: true, timeout: 50ms}}}}}
  # A mail server runs in zone-c, but nobody calls it.
  with-mail:
    components:
      mail: {in: zone-c, replicas: 1}
      app: {needs: {mail: {only_for: order, optional: true}}}
    faults:
      mail-slow: {every: 30d, for: 20s, slow: mail, by: 20ms}
