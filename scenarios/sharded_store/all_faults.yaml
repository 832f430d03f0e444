# Transactions stay strictly serializable under all faults, while ranges keep moving.
sim: 1
scenario: all_faults
about: >-
  Each seed draws Raft or Paxos. Faults affect the servers of the shards and those of the map.
nodes:
  count: 5
  run: sharded_store
  settings: {consensus: [raft, paxos], balancer: random, balance_every: 100ms}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 10/s}
time: {run: 10s, recover: 4s}
faults:
  - {every: 500ms..2s, random: all, for: 200ms..2s}
check:
  - strict-serializable
  - invariants
  - invariant: cross-shard-commit
  - invariant: range-moved
expect: pass
seeds: 1..10
