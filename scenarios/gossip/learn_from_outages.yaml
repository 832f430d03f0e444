# A failure detector that learns from the heartbeat gap of an outage is slow to detect the next one.
sim: 1
scenario: learn_from_outages
nodes: {count: 3, run: gossip, variant: learn_from_outages, settings: {detector: phi}}
clients: {count: 0}
time: {run: 120s, recover: 0s}
faults:
  - {at: 1s, crash: n3, for: 90s}
  - {at: 92s, crash: n3}
check:
  - invariants
expect: {violation: detector-completeness}
seeds: 1..10
