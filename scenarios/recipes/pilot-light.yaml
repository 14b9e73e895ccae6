# A pilot light. A component with `replicas: 0` serves nothing until a team's `scale` or `promote` starts replicas.
# With `replicas: 0..6`, the autoscaler starts them as soon as a failover sends requests.
scenario: pilot-light
places: [east, west]
components:
  name: {type: dns, ttl: 1min, one_of: [web, spare]}
  web: {in: east, needs: db}
  spare: {in: west, replicas: 0, startup: 10min, needs: db}
  db: {type: database, in: east, standby: {in: west, automatic: false}}
capabilities: {buy: name}
users: {people: {rate: 10/s, uses: buy}}
faults: {loss: {at: 10min, for: 4h, down: east}}
teams:
  ops:
    watches: {down: buy}
    detection: 5min
    runbook: {data: {promote: db}, servers: {scale: spare, by: 4, after: data}}
expect: {recovery: {outage: buy, is: 16min..18min}}
