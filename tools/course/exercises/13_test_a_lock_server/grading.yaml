# The protocol and the checks that are combined with the student's scenario.
sim: 1
nodes: {count: 2, run: lease_lock}
workload: {kind: lock}
check:
  - mutex
  - invariants
seeds: 1..10
limits: {events: 1000000}
