# Without faults, transfers commit while the balancer splits and moves ranges.
sim: 1
scenario: quiet_cluster
about: >-
  Three shards share five servers. The accounts start on two shards, and the balancer spreads them
  over all three.
nodes: {count: 5, run: sharded_store, settings: {balancer: size}}
clients: {count: 3, timeout: 2s}
workload: {kind: bank, accounts: 9, rate: 10/s}
time: {run: 3s, recover: 1s}
check:
  - bank
  - invariants
  - invariant: cross-shard-commit
  - invariant: range-moved
  - invariant: client-redirected
expect: pass
seeds: 1..5
