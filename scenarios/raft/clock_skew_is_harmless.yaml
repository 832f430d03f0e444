# Clock skew and drift do not affect Raft's safety, because Raft never compares two nodes' clocks.
sim: 1
scenario: clock_skew_is_harmless
about: >-
  Clocks differ by minutes and run 5% fast or slow, and one clock is set back by an hour. Early or
  late timeouts cause extra elections, but safety depends only on terms and logs. Lease reads, which
  are disabled here, do depend on clocks.
nodes: {count: 5, run: raft}
clients: {count: 4, timeout: 1s}
clocks:
  - {node: n1, drift: 50000ppm, offset: 90s}
  - {node: n2, drift: -50000ppm}
  - {node: n3, offset: -10m}
workload: {kind: register, rate: 10/s, keys: 3}
time: {run: 30s, recover: 5s}
faults:
  - {at: 10s, clock: n4, step: -1h}
  - {at: 15s, clock: leader, drift: 200000ppm, for: 8s}
check:
  - linearizable
  - invariants
  - available: {at_least: 80%}
expect: pass
seeds: 1..5
