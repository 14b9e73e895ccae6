scenario: invoices
about: Software as a service on Kubernetes, with PostgreSQL.
places: [eu/zone-a, eu/zone-b, eu/zone-c]
components:
  ingress: {in: eu, replicas: 3, needs: api}
  api:
    in: eu
    replicas: 4..20
    capacity: 50/s
    rollout: 5min
    needs: [postgres: {ttl: 10min}] # pooled connections keep to a lost primary
  postgres:
    type: database
    in: eu/zone-a
    standby: {in: eu/zone-b, sync: true} # without it, nothing is written
capabilities:
  edit: {needs: ingress, slo: {target: 99.9%, p95: 500ms, rto: 30min}, title: editing invoices}
users:
  bookkeepers: {rate: 80/s, uses: edit}
faults:
  zone-lost: {every: 2y, for: 2h, down: eu/zone-a}
  standby-lost: {every: 1y, for: 20min, down: postgres/standby}
  bad-release: {every: 30d, bad_version: api} # until somebody rolls it back
teams:
  on-call:
    watches: {down: edit, for: 2min}
    detection: 3min..10min
    runbook:
      look: {takes: 5min..20min}
      roll-back: {after: look, unless: {up: edit}, repair: api}
