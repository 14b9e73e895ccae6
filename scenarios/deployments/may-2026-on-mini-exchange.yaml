# The engine's part of the outage of 7-8 May 2026 (scenarios/library/incidents/coinbase-use1-az4-2026.yaml) on the exchange
# to practise on, at --pace 120x: 22 hours in 11 minutes. After 65 s, at 01:29, three of the five members stop.
#
# Nothing here stands for the event log or for consumer products. So trading does not stop at 23:48, as it did in the
# incident: lab/staging/play.py takes the log out of the prediction.
#
# People rebuild the engine and open the market. The plan lists that as their work; `team` of staging does it in time, or
# people in its place. If nobody does, trading stays down for longer than predicted, and the record says so.
deployment: may-2026-on-mini-exchange
places:
  # The rack of the first member, with seed 1. The rest of the hall stands for nothing here, and is only simulated.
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
