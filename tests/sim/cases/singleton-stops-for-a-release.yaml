# A second copy must not start beside a singleton, so it is down for its startup. Another single replica is replaced
# without a gap.
scenario: singleton-stops-for-a-release
horizon: 20min
components:
  sequencer: {replicas: 1, singleton: true, startup: 3min}
  explorer: {replicas: 1, startup: 3min}
capabilities: {transact: sequencer, look: explorer}
users: {people: {rate: 20/s, uses: [transact, look]}}
faults: {release: {at: 1min, new_version: [sequencer, explorer]}}
expect:
  gap: {outage: transact, is: 175s..200s}
  no-gap: {outage: look, is: 0s}
