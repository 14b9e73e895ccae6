# Consumers come back to a backlog and take all of the database, so users fail. The team pauses the queue, and lets it
# drain at a rate that leaves room.
scenario: backlog-floods-the-database
horizon: 3h
components:
  web: {needs: [db, jobs]}
  jobs: {type: queue, needs: worker}
  worker: {capacity: 500/s, threads: 400, needs: db}
  db: {replicas: 1, capacity: 100/s, queue_limit: 500}
capabilities: {order: web}
users: {buyers: {rate: 30/s, uses: order}}
faults: {crash: {at: 10min, for: 30min, down: worker}}
teams:
  on-call:
    watches: {down: order}
    detection: 10min
    runbook:
      stop: {pause: jobs}
      limit: {after: stop, takes: 5min, throttle: jobs, by: 50/s}
      resume: {after: limit, restart: jobs}
expect:
  users-suffer: {outage: order, is: 10min..11min}
  # No message comes or goes during the overload, so 35.5 minutes of messages at 30/s drain at 20/s.
  drains: {from: {done: on-call/resume}, until: {drained: jobs}, is: 50min..56min}
