# A crash loop. A process that exits without its database returns only with its next attempt, as in CrashLoopBackOff
# of Kubernetes, or under systemd.
# Supervisor waits 1, 2, 3 s and so on, which is near `restart_backoff: {first: 1s, factor: 1.5x}`. If the supervisor
# gives up, write `restarts: false`.
scenario: crash-loop
horizon: 10min
components:
  web: {needs: db, halts_after: 0s, startup: 2s, restart_backoff: 10s}
  db: {replicas: 1, startup: 0s}
capabilities: {buy: web}
users: {people: {rate: 20/s, uses: buy}}
faults: {loss: {at: 1min, for: 100s, down: db}}
expect: {waits-for-its-attempt: {outage: buy, is: 157s..160s}}  # attempts end after 12, 34, 76 and 158 s
