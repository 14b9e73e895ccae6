# The variant `three-zones` of lab/staging/may-2026.yaml on the exchange to practise on.
deployment: may-2026-three-zones-on-mini-exchange
places:
  use1-az4/hall-1: {agents: [a1, a2], interface: uplink, networks: [10.78.1.0/24]}
  use1-az1: {agents: [b1, b2], interface: uplink, networks: [10.78.2.0/24]}
  use1-az6: {agents: [c1, c2], interface: uplink, networks: [10.78.3.0/24]}
components:
  matching-engine: # as the scenario deals them out: the hall, az1, az6, the hall, az1
    members:
      - {agent: a1, process: engine-0}
      - {agent: b1, process: engine-1}
      - {agent: c1, process: engine-2}
      - {agent: a2, process: engine-3}
      - {agent: b2, process: engine-4}
probes:
  trade: {every: 250ms}
budget:
  trade: {outage: 1min}
guards: {outside_band: 10s}
