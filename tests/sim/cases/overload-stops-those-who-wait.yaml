# A flood keeps the answers of one service minutes late. Renewals lapse, a start waits, a dependent halts, and deep
# checks remove healthy replicas, as if it were down.
scenario: overload-stops-those-who-wait
horizon: 35min
components:
  hub: {replicas: 1, capacity: 20/s}
  tokens: {ttl: 2min, needs: hub}
  web: {needs: tokens}
  job: {needs: [hub: {only_for: startup}]}
  market: {needs: hub, halts_after: 30s}
  checked: {needs: hub, health_check: {deep: true}}
capabilities: {export: hub, login: web}
users: {jobs: {rate: 2/s, uses: export}}
faults:
  flood: {at: 5min, busy: jobs, by: 50x}
  crash: {at: 15min, for: 1min, down: job}
expect:
  renewals: {outage: login, is: 28min..30min}
  starts: {downtime: job, is: 20min}
  halts: {downtime: market, is: 29min..30min}
  checks: {downtime: checked, is: 29min..30min}
