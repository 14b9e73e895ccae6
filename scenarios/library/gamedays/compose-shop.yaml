# A game day on a Compose project: nginx in front of two copies of an application, Redis and PostgreSQL. One of two hosts runs
# everything, and the other one a second copy of the application. To be run on lab/staging/compose, with
# scenarios/deployments/compose-shop.yaml. Guesses are marked G.
scenario: compose-shop
horizon: 80s
places:
  outside: {racks: 1}
  host-1: {racks: 1}
  host-2: {racks: 1}
components:
  front: # nginx; asks the other copy when one does not answer
    in: host-1
    replicas: 1
    capacity: 500/s # G
    takes: 1ms # G
    needs: [app: {timeout: 5s, connect_timeout: 1s, retries: 1}]
  app:
    in: [host-1, host-2]
    replicas: 2
    capacity: 100/s # G
    takes: 5ms # G
    threads: 100 # G; one for each request
    startup: 1s # G
    health_check: {every: 1s, misses: 1} # as max_fails of nginx
    needs: [cache: {only_for: browse}, db: {only_for: order}]
  cache: {type: cache, hits: 100%, warm_up: 0s, in: host-1, replicas: 1, takes: 1ms, startup: 500ms, needs: db} # one entry
  db: {in: host-1, replicas: 1, takes: 1ms, startup: 1s} # G; an order is one round trip on a pooled connection
capabilities:
  browse: {needs: front, title: browsing}
  order: {needs: front, title: ordering}
users:
  customers: {rate: 20/s, uses: {browse: 80%, order: 20%}}
faults:
  cache-killed: {at: 5s, for: 10s, down: cache}
  database-slow: {at: 25s, for: 15s, slow: db, by: 300ms}
  host-lost: {at: 50s, for: 15s, down: host-2}
