# A read that ignores the locks of a prepared transaction misses an acknowledged commit.
sim: 1
scenario: read_ignores_locks
about: >-
  The client has its reply, but shard2 has not heard the decision yet. The correct shard rejects
  reads of y until it has.
nodes: {count: 9, run: sharded_store, variant: read_ignores_locks}
clients: {count: 2, timeout: 5s}
workload: {kind: rw-register}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: shard2.Finish, for: 1s}
  - {hold: Inquire, for: 1s}
  - {perform: [write x = 1, write y = 1], client: c1}
  - {perform: [read y], client: c2}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..5
