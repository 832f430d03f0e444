# A shard that serves a key after it has moved loses the writes of clients with a stale map.
sim: 1
scenario: shard_trusts_client_map
about: >-
  c1 cached the map before the move, and c2 fetches it afterwards. Valkey 9.1.0 accepts MSETEX at a
  node that no longer owns the slot.
nodes: {count: 3, run: sharded_store, variant: shard_trusts_client_map}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {operator: move, key: x, to: shard2}
  - {perform: write x = 2, client: c1}
  - {perform: read x, client: c2}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..5
