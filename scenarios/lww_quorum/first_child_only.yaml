# Anti-entropy that descends into only one child of a Merkle tree node misses differences.
sim: 1
scenario: first_child_only
about: >-
  The broken variant omits the rule that every child with a differing hash is compared.
nodes:
  count: 3
  run: lww_quorum
  variant: first_child_only
  settings: {order: siblings, handoff: 0s, read_repair: none}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 10, mix: {read: 30%, write: 70%, cas: 0%}}
time: {run: 5s, recover: 6s}
faults:
  - {at: 2s, isolate: n3, for: 4s}
check:
  - invariants
expect: {violation: replicas-converge}
seeds: 1..3
