# A frozen broker refuses nothing. Its publishers wait, and hold the threads that readers need.
scenario: frozen-broker
horizon: 5min
components:
  web: {replicas: 1, threads: 8, backlog: 0, timeout: 10min, needs: [jobs: {only_for: order}]}
  jobs: {type: queue, replicas: 1, needs: worker}
  worker: {}
capabilities: {browse: web, order: web}
users: {people: {rate: 20/s, uses: [browse, order], patience: 3s}}
faults: {alarm: {at: 1min, for: 1min, cut_off: jobs, frozen: true}}
expect: {readers-wait-too: {outage: browse, is: 56s..62s}}
