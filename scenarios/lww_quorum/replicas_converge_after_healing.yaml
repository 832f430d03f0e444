# Replicas converge after partitions heal.
sim: 1
scenario: replicas_converge_after_healing
about: >-
  This is multi-master replication: with W = 1, every side of a partition accepts writes, and the
  replicas diverge. After the partition heals, hinted handoff and anti-entropy spread all writes to
  all replicas.
nodes: {count: 5, run: lww_quorum, settings: {order: siblings, r: 1, w: 1}}
clients: {count: 5, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 5, mix: {read: 30%, write: 70%, cas: 0%}}
time: {run: 10s, recover: 6s}
faults:
  - {at: 2s, partition: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4, c5]], for: 3s}
  - {at: 6s, partition: [[n1, n3, c1], [n2, n4, c2, c3], [n5, c4, c5]], for: 3s}
check:
  - invariants
  - invariant: siblings-observed
expect: pass
seeds: 1..10
