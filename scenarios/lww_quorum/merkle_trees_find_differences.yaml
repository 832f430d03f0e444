# Replicas that compare Merkle trees converge and transfer only the ranges that differ.
sim: 1
scenario: merkle_trees_find_differences
about: >-
  Only anti-entropy is active. Hinted handoff and read repair are disabled. n3 is isolated, and then
  the remaining nodes are partitioned.
nodes: {count: 5, run: lww_quorum, settings: {order: siblings, handoff: 0s, read_repair: none}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 40, mix: {read: 30%, write: 70%, cas: 0%}}
time: {run: 8s, recover: 6s}
faults:
  - {at: 2s, isolate: n3, for: 4s}
  - {at: 3s, partition: [[n1, n2], [n3, n4, n5]], for: 2s}
check:
  - invariants
  - invariant: ranges-differed
  - invariant: anti-entropy-skipped-keys
expect: pass
seeds: 1..10
