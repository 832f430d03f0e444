# With Lamport timestamps, a write always replaces the value that its client had read.
sim: 1
scenario: lamport_timestamps_preserve_causality
about: >-
  The clocks are even worse than in wall_clock_violates_causality. Concurrent writes are still
  resolved by timestamp, and one of them is lost. However, a write never loses to a write that
  causally precedes it.
nodes: {count: 3, run: lww_quorum, settings: {order: lamport}}
clients: {count: 3, timeout: 1s}
clocks:
  - {node: n2, offset: -1s}
  - {node: n3, offset: 20m, drift: 10000ppm}
workload: {kind: register, rate: 5/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 10s, recover: 5s}
faults:
  - {every: 500ms..2s, random: [partition, isolate, clock, loss, slow], for: 200ms..1s}
check:
  - invariants
expect: pass
seeds: 1..20
