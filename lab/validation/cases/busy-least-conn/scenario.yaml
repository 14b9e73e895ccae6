scenario: busy-least-conn
about: nginx (least_conn) has eight replicas with one worker each, and exponential work. A surge takes them to 75 % of their capacity.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  proxy: {takes: 1ms, timeout: 60s, needs: app}
  app: {replicas: 8, takes: {mean: 80ms}, threads: 1, backlog: 2048, balance: least_conn}
capabilities:
  read: {needs: proxy}
users:
  clients: {rate: 25/s, uses: read, patience: 5s}
faults:
  trouble: {at: 20s, for: 30s, busy: clients, by: 3x}
