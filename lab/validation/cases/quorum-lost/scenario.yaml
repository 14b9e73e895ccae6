scenario: quorum-lost
about: Two of three etcd members are killed. Only order writes, to the third (timeout 1 s), and shares 12 threads with browse.
horizon: 110s
types:
  service: {replicas: 1, startup: 500ms}
components:
  web: {takes: 25ms..75ms, threads: 12, needs: [etcd: {only_for: order, timeout: 1s}]}
  etcd: {replicas: 3, takes: 3ms, quorum: {election: 1s..2s, pre_vote: false}}
capabilities:
  browse: {needs: web}
  order: {needs: web}
users:
  clients: {rate: 30/s, uses: [browse, order], patience: 3s}
faults:
  trouble: {at: 20s, for: 30s, down: [etcd/1, etcd/2]}
