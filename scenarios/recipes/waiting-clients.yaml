# Clients that wait for their answers. A `rate` keeps coming however slow the answers are. `clients` send less
# instead, as most load tests do.
scenario: waiting-clients
horizon: 10min
components: {app: {replicas: 1, takes: 100ms, threads: 4}}
capabilities: {read: app}
users: {testers: {clients: 40, think: 1900ms, uses: read, patience: 5s}}
faults: {late: {at: 0s, slow: app, by: 4x}}
expect: {half-as-many: {requested: read, is: 5700..6300}, none-fails: {failed: read, is: 0}}
