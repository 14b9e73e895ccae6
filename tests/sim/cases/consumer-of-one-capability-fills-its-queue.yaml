# The 5 orders a second fill the queue in 2 minutes, give or take 5 s. It refuses for the other 8 of the outage.
scenario: consumer-of-one-capability-fills-its-queue
horizon: 20min
components:
  jobs: {type: queue, queue: {max_length: 600}, needs: [worker: {only_for: order}]}
  worker: {replicas: 1, threads: 8, startup: 0s}
capabilities: {order: jobs, browse: jobs}
users: {people: {rate: 10/s, uses: [order, browse]}}
faults: {loss: {at: 1min, for: 10min, down: worker}}
expect:
  refused: {lost_time: order, is: 460s..500s}
