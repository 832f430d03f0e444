# A leader in a minority partition commits nothing, and the new leader's commits are never lost.
sim: 1
scenario: deposed_leader_cannot_commit
about: >-
  First the leader is isolated, and later two servers are partitioned from the other three. The
  majority elects a new leader and continues. The old leader keeps accepting writes that it cannot
  commit, and discards them when the partition heals.
nodes: {count: 5, run: raft}
clients: {count: 5, timeout: 1s}
workload: {kind: register, rate: 8/s, keys: 3, mix: {read: 50%, write: 25%, cas: 25%}}
time: {run: 30s, recover: 5s}
faults:
  - {at: 8s, isolate: leader, for: 6s}
  - {at: 18s, partition: [[n1, n2], [n3, n4, n5]], for: 6s}
check:
  - linearizable
  - invariants
  - available: {at_least: 80%}
expect: pass
