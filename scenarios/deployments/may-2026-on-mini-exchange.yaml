# The outage of 7-8 May 2026 (scenarios/library/incidents/coinbase-use1-az4-2026.yaml) on the exchange to practise on,
# at --pace 120x: 22 hours in 11 minutes. a1 goes dark after 14 s with three of five members of the engine, and is back
# after 7 min 49 s, when its rack is.
#
# In the incident people rebuilt the engine and opened the market long before, after 481 minutes: 4 min 14 s here. The plan
# lists that as their work; `team` of staging does it in time, or people in its place. If nobody does, trading stays
# down for longer than predicted, and the record says so. Nothing here stands for consumer products or the event log.
deployment: may-2026-on-mini-exchange
places:
  # The rack that holds three of the engine's five members, with seed 1. Its other two stand on racks that stay on; the
  # rest of the hall stands for nothing here, and is only simulated.
  aws/us-east-1/use1-az4/hall-1/rack-28: {agents: [a1], interface: uplink, networks: [10.78.1.0/24]}
  aws/us-east-1/use1-az1: {agents: [b1, b2], interface: uplink, networks: [10.78.2.0/24]}
  aws/us-east-1/use1-az6: {agents: [c1, c2], interface: uplink, networks: [10.78.3.0/24]}
components:
  matching-engine:
    members:
      - {agent: a1, process: engine-0}
      - {agent: a1, process: engine-1}
      - {agent: a1, process: engine-2}
      - {agent: a2, process: engine-3}
      - {agent: a2, process: engine-4}
probes:
  trade: {every: 500ms}
  view: {every: 500ms}
budget:
  trade: {outage: 10h}
guards: {outside_band: 5min, never_down: [view]}
