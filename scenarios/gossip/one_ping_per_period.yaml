# A node pings one peer per protocol period, however quickly the peer responds.
sim: 1
scenario: one_ping_per_period
about: >-
  The event limit is set to the expected number of events, so extra work fails the run.
nodes: {count: 5, run: gossip}
clients: {count: 0}
time: {run: 2s, recover: 3s}
limits: {events: 2500}
check:
  - invariants
expect: pass
seeds: 1..10
