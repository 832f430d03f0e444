# With wall-clock timestamps, a write can lose to the value that its client had just read.
sim: 1
scenario: wall_clock_violates_causality
about: >-
  A client reads A and then writes B through a node whose clock is behind, so A survives. The
  property tracks the versions that each client has seen, so no history checker is needed. See
  Raptis, Distributed Systems for Practitioners, section on multi-master replication.
nodes: {count: 3, run: lww_quorum}
clients: {count: 3, timeout: 1s}
clocks:
  - {node: n2, offset: -1s}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
check:
  - invariant: causal-order-respected
expect: {violation: causal-order-respected}
seeds: 1..5
