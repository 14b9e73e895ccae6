scenario: tomcat-overload
about: Tomcat (maxThreads 10) gets four times the load.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  app: {takes: 100ms..300ms, threads: 10, backlog: 8282}
capabilities:
  read: {needs: app}
users:
  clients: {rate: 20/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 4x}
