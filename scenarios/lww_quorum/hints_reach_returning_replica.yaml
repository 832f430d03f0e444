# When an unreachable replica returns, the coordinators hand off the writes that it missed.
sim: 1
scenario: hints_reach_returning_replica
about: >-
  Only hinted handoff is active. Read repair and anti-entropy are disabled.
nodes:
  count: 3
  run: lww_quorum
  settings: {order: siblings, anti_entropy: 0s, read_repair: none}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 3, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 8s, recover: 5s}
faults:
  - {at: 2s, isolate: n3, for: 4s}
check:
  - invariants
  - invariant: hint-handed-off
expect: pass
seeds: 1..10
