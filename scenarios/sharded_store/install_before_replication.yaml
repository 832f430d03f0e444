# If the target confirms a hand-off before replicating it, one failover loses the range.
sim: 1
scenario: install_before_replication
about: >-
  The source deletes its copy at once, so for a moment only the target's leader knows of the
  hand-off. A slot migration in Valkey 9.1.0 likewise does not wait for the target's replica. The
  steps drop a message of Raft.
nodes: {count: 9, run: sharded_store, variant: install_before_replication}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 3s, recover: 4s}
steps:
  - {perform: write x = 1, client: c1}
  - {operator: move, key: x, to: shard3, await: false}
  - {until: {failpoint: range_frozen}}
  - {drop: shard3.AppendEntries, nth: all, id: unreplicated}
  - {wait: 40ms}
  - {crash: shard3.leader, disk: lose-unsynced}
  - {wait: 10ms}
  - {end: unreplicated}
  - {await: operator}
check:
  - invariant: every-range-is-served
expect: {violation: every-range-is-served}
seeds: 1..5
