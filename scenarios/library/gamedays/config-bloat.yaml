# A game day after the outage of 18 November 2025: a generated file outgrows the memory of its reader
# (scenarios/library/incidents/cloudflare-feature-file-2025.yaml). The reader here is a real nginx with a limit on its
# memory, and the file is a map that it includes. After a restart, as for a new version of a program, nginx refuses to start
# ("Cannot allocate memory"), again and again, and users are refused. After a reload it logs the same error, keeps the file
# that it has, and nobody notices.
#
# To be run on staging: base with scenarios/deployments/mini-exchange-edge.yaml, which restarts nginx; variant
# `reload` with scenarios/deployments/mini-exchange-edge-reloaded.yaml, which reloads it.
#
# Numbers: a bad version has 240,000 entries, a thousand times as many as in the incident, since nginx limits bytes and not
# entries. With 48 MB of address space it accepted 138,700 of the lines that the deployments write, and refused 139,100
# (`nginx -t`, nginx 1.22.1 on amd64, the configuration of staging). Guesses are marked G.
scenario: config-bloat
horizon: 80s
places:
  internet: {racks: 1}
  zone-a: {racks: 2}
  zone-b: {racks: 2}
  zone-c: {racks: 2}
components:
  features:
    type: config
    in: internet
    rollout: 700ms # one trial on staging: 0.6 s to write and exchange the file; the restart is G
  edge:
    in: internet
    replicas: 1
    capacity: 500/s # G
    takes: 1ms # G
    needs: [features, lane: {timeout: 200ms, retries: 2}]
  lane:
    in: [zone-a, zone-b, zone-c]
    replicas: 3
    capacity: 500/s # G
    takes: 1ms # G
    needs: [book: {only_for: trade, timeout: 2s}]
  book: {in: [zone-a, zone-b, zone-c], replicas: 5, quorum: {election: 1s..2s}}
capabilities:
  trade: {needs: edge, title: trading}
  view: {needs: edge, title: viewing}
users:
  traders: {rate: 20/s, uses: {trade: 50%, view: 50%}} # G
faults:
  query-returns-too-much: {at: 15s, for: 30s, bad_version: features}
expect:
  nobody-can-trade: {outage: trade, is: 27s..33s}
  nobody-can-view: {outage: view, is: 27s..33s}
variants:
  reload:
    components: {features: {rollout: {keeps_old: true}}}
    expect:
      nobody-can-trade: null
      nobody-can-view: null
      nobody-notices: {outage: trade, is: ..1s}
