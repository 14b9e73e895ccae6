# Each of 1,000 threads answers once in 3.2 s, which is 312 of 3,000 requests a second: 10.4 %.
scenario: slow-pool-without-backlog
horizon: 2min
components:
  origin: {replicas: 1, takes: 200ms, threads: 1000, backlog: 0, health_check: {disabled: true}}
capabilities: {read: origin}
users: {clients: {rate: 3000/s, patience: 5s, uses: read}}
faults: {trouble: {at: 0s, slow: origin, by: 3s}}
expect:
  one-answer-for-each-thread: {success_ratio: read, is: 9.4%..11.4%}
