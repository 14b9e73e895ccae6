# The shop of lab/staging/compose: two hosts with Docker, and an agent on each.
deployment: compose-shop
places:
  host-2: {agents: [host-2], interface: uplink, networks: [10.79.0.12/32]}
components:
  cache: {members: [{agent: host-1, process: cache}]}
  db: {members: [{agent: host-1, process: db, service: db}]}
probes:
  browse: {every: 250ms, timeout: 5s}
  order: {every: 250ms, timeout: 5s}
