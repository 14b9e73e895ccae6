# Draining a zone. `drain` keeps requests away from a place wherever other replicas or alternatives can take them,
# even if that overloads them. `fail_back` ends the drain.
# Leaders of quorums and queues, plain shards and cells stay where they are. A standby needs `promote`.
scenario: zonal-shift
places: [zone-a, zone-b, zone-c]
components: {web: {in: [zone-a, zone-b, zone-c]}}
capabilities: {buy: web}
users: {people: {rate: 30/s, uses: buy}}
faults: {gray: {at: 10min, for: 2h, failing: zone-a, gray: true}}
teams:
  ops:
    watches: {failing: buy}
    detection: 5min
    runbook:
      away: {drain: zone-a}
      back: {fail_back: zone-a, after: away, when: {done: gray}}
expect: {cured: {degraded: buy, is: 5min..6min}}
