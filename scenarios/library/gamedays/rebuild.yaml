# A game day for operators. One of three zones fails, and three of the five members of the order book do not restart, as at 01:29
# on 8 May 2026 (scenarios/library/incidents/coinbase-use1-az4-2026.yaml). A team rebuilds them in another zone, and
# then opens the market in two steps. The zone returns long after that.
#
# Run it on staging with scenarios/deployments/mini-exchange.yaml. Agents inject the fault. Operators do the manual
# steps of the plan, or `team` of staging does them.
#
# Numbers are as in zone-loss.yaml. The times of people are not predictions but guesses (G), and the plan says when each step is
# due. On staging, etcd's part of the rebuild took 1.3 s. Finding the lost members took 3 s more.
scenario: rebuild
horizon: 60s
places:
  internet: {racks: 1}
  zone-a: {racks: 2}
  zone-b: {racks: 2}
  zone-c: {racks: 2}
components:
  edge:
    in: internet
    replicas: 1
    capacity: 500/s # G
    takes: 1ms # G
    needs: [lane: {timeout: 200ms, retries: 2}]
  lane:
    in: [zone-a, zone-b, zone-c]
    replicas: 3
    capacity: 500/s # G
    takes: 1ms # G
    startup: 100ms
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
    restarts: false
    startup: 1s # G
    data: 1MB # G
  market: # shut once the book is lost, until people open it
    called: false
    replicas: 1
    needs: book
    halts_after: 1s # G
    restarts: false
    startup: 5s # G
capabilities:
  trade: {needs: [edge, market], title: trading}
  view: {needs: edge, title: viewing}
users:
  traders: {rate: 20/s, uses: {trade: 50%, view: 50%}} # G
faults:
  zone-a-dark: {at: 5s, for: 45s, down: zone-a}
teams:
  team:
    watches: {down: trade}
    detection: 3s # G
    runbook:
      find-cause: {takes: 5s} # G
      rebuild: {after: find-cause, takes: 12s, rebuild: book, in: zone-b} # G
      open: {after: rebuild, takes: 3s, restart: market} # G
expect:
  trading-stops-until-people-open-it:
    outage: trade
    is: 25s..35s
    falsified_by: [teams.team.runbook.open.takes=1min]
  the-zone-is-not-waited-for:
    from: {down: trade}
    until: {up: trade}
    is: ..40s
    falsified_by: [teams.team.runbook.find-cause.takes=1min]
  viewing-goes-on: {outage: view, is: ..2s}
