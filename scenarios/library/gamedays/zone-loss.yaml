# A game day in which one of three zones fails for half a minute. The order book of the exchange is an etcd with five members. With
# three members in this zone, trading stops and viewing continues. With two members, trading only waits for an election.
#
# Run it on staging with scenarios/deployments/mini-exchange.yaml. The variant `balanced` needs
# scenarios/deployments/mini-exchange-balanced.yaml, because its members run on other hosts.
#
# Numbers are etcd's defaults: 100 ms between heartbeats, and an election timeout of 1 s to 2 s
# (https://etcd.io/docs/v3.4/tuning/). Timeouts and retries are those of nginx and HAProxy in staging. Guesses are marked
# G; next to some of them are the values that we measured on staging.
scenario: zone-loss
horizon: 90s
places:
  internet: {racks: 1} # where users, and the edge of the content network, are
  zone-a: {racks: 2}
  zone-b: {racks: 2}
  zone-c: {racks: 2}
components:
  edge:
    in: internet
    replicas: 1
    capacity: 500/s # G
    takes: 1ms # G
    needs: [lane: {timeout: 200ms, retries: 2}] # the next lane, when one cannot be reached
  lane:
    in: [zone-a, zone-b, zone-c]
    replicas: 3
    capacity: 500/s # G
    takes: 1ms # G
    startup: 100ms # its machine was never off, only out of reach
    needs: [member: {only_for: trade, timeout: 2s, connect_timeout: 200ms, retries: 2}] # the next one, when one cannot be reached
    health_check: {every: 2s, misses: 1, timeout: 200ms}
  member: # any member of the book; it forwards requests to the leader
    in: [zone-a, zone-b, zone-a, zone-c, zone-a]
    replicas: 5
    capacity: 500/s # G
    takes: 1ms # G
    startup: 100ms
    needs: [book: {timeout: 7s}]
    # HAProxy asks etcd's /health, which reads through the leader.
    health_check: {every: 500ms, misses: 2, connect_timeout: 200ms, timeout: 700ms, deep: true}
  book:
    in: [zone-a, zone-b, zone-a, zone-c, zone-a]
    replicas: 5
    spread: pack
    takes: 0s # in addition to the commit
    quorum: {election: 1s..2s}
    # Time until the members have found each other, calibrated: in 13 trials, trading was back 0.2-4.4 s after the zone. Etcd
    # connects again after 1 s plus the election timeout (peerDialTimeout). Meanwhile, isolated members start elections.
    startup: 0s..4s
capabilities:
  trade: {needs: edge, title: trading}
  view: {needs: edge, title: viewing} # any member answers, majority or not
users:
  traders: {rate: 20/s, uses: {trade: 50%, view: 50%}} # G
faults:
  zone-a-dark: {at: 15s, for: 30s, down: zone-a}
expect:
  trading-stops: {outage: trade, is: 30s..}
  trading-comes-back: {outage: trade, is: ..35s}
  viewing-goes-on: {outage: view, is: ..2s}
variants:
  balanced:
    components:
      member: {in: [zone-a, zone-b, zone-c, zone-a, zone-b]}
      book: {in: [zone-a, zone-b, zone-c, zone-a, zone-b]}
    expect:
      trading-stops: null
      trading-comes-back: null
      # On staging with etcd's defaults, the outage took 3.3-6.0 s in 5 trials. Most of it came after the return of
      # the zone, because the higher term of its members ended the leader's. With `up --pre-vote`, it took 0-2.1 s in 5 trials.
      trading-rides-through: {outage: trade, is: ..3s}
  # The same game day as agents inject it: they cut off the zone, and its members continue to run. In etcd 3.4, members without a
  # leader start elections again and again (https://etcd.io/docs/v3.4/op-guide/configuration/, pre-vote: false). So trading stops
  # when the zone returns. It also stops at the start if the leader was in the zone. Measured: 0 s once, and 3.3-6.0 s in five
  # manual trials.
  balanced-cut:
    components:
      member: {in: [zone-a, zone-b, zone-c, zone-a, zone-b]}
      book: {in: [zone-a, zone-b, zone-c, zone-a, zone-b], quorum: {pre_vote: false}}
    faults: {zone-a-dark: {down: null, cut_off: zone-a}}
    expect:
      trading-stops: null
      trading-comes-back: null
      # A pause of a second or two is no outage of `trade`: its requests wait, and most succeed.
      trading-pauses-when-the-zone-is-back:
        elections: book
        is: 1..2
        falsified_by: [components.book.quorum.pre_vote=true]
