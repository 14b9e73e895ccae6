scenario: shop
about: An online shop in three zones, with one payment provider.
places: [eu/zone-a, eu/zone-b, eu/zone-c]
components:
  web:
    in: eu # its replicas take turns over the zones
    replicas: 6..12 # an autoscaler decides
    capacity: 100/s # each
    threads: 50
    timeout: 5s # for all that it calls
    rollout: 3min # until a new version runs everywhere
    needs:
      - certificate
      - catalogue: {only_for: browse}
      - checkout: {only_for: buy}
      - image-registry: {only_for: startup}
  catalogue: {in: eu, replicas: 3, needs: redis}
  checkout: {in: eu, replicas: 3, needs: [postgres, orders, payment: {timeout: 2s}]}
  redis: {type: cache, in: eu/zone-b, needs: postgres}
  postgres: {type: database, in: eu/zone-a, standby: eu/zone-b, capacity: 200/s}
  orders: {type: queue, in: eu, needs: mailer}
  mailer: {in: eu}
  payment: {type: external, takes: 400ms}
  certificate: {type: certificate}
  image-registry: {type: external}
capabilities:
  browse: {needs: web, slo: 99.95%, title: browsing}
  buy: {needs: web, slo: 99.9%, value: 80EUR, title: buying}
users:
  shoppers: {rate: 300/s, uses: {browse: 99%, buy: 1%}, retries: 2}
faults: # how often, for how long, and what is wrong
  zone-lost: {every: 2y, for: 2h, down: eu/zone-a}
  payment-down: {every: 60d, for: 45min, down: payment}
  payment-slow: {every: 60d, for: 20min, slow: payment, by: 20s}
  bad-release: {every: 60d, for: 20min, bad_version: web}
  redis-lost: {every: 1y, for: 10min, down: redis}
  database-lost: {every: 1y, for: 1h, down: postgres}
  certificate-expired: {every: 3y, for: 1h, down: certificate}
