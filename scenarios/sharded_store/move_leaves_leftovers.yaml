# If the source keeps its copy, a deleted key reappears when the range moves back.
sim: 1
scenario: move_leaves_leftovers
about: >-
  Redis 8.8.0 behaves like this when a replica that missed a migration is promoted, and the slot
  then returns key by key.
nodes: {count: 3, run: sharded_store, variant: move_leaves_leftovers}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {operator: move, key: x, to: shard2}
  - {perform: delete x, client: c1}
  - {operator: move, key: x, to: shard1}
  - {perform: read x, client: c2}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..5
