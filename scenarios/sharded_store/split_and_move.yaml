# A split lets a part of a range move, and a client with a stale map is redirected.
sim: 1
scenario: split_and_move
about: >-
  a1 and a2 start in one range of shard1, where a transaction on both takes one log entry. After the
  split and the move they are on different shards, and the same transaction needs two-phase commit.
nodes: {count: 5, run: sharded_store, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 5s}
workload: {kind: rw-register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: [write a1 = 1, write a2 = 1], client: c1}
  - {operator: split, key: a2}
  - {operator: move, key: a2, to: shard3}
  - {perform: [read a1, read a2], client: c1, result: [1, 1]}
  - {operator: move, key: a2, to: shard4, result: fail}
  - {perform: [read a1], client: c1, through: n5, result: fail}
check:
  - strict-serializable
  - invariants
  - invariant: range-moved
  - invariant: client-redirected
  - invariant: cross-shard-commit
expect: pass
seeds: 1..5
