# A shard that loses its majority is unavailable, and the other shards are not affected.
sim: 1
scenario: majority_loss_is_local
about: >-
  shard3 runs on n4, n5 and n1. It survives the loss of one replica, but not of two. A transaction
  that involves it aborts and releases its locks on shard1. Clients with a cached map do not need
  the map's group either. See Raptis, Distributed Systems for Practitioners, figure 91.
nodes: {count: 5, run: sharded_store}
clients: {count: 2, timeout: 2s}
workload: {kind: rw-register}
time: {run: 12s, recover: 1s}
steps:
  - {perform: [write x = 1, write y = 1, write z = 1], client: c1}
  - {perform: [read x], client: c2}
  - {crash: n4}
  - {perform: [write z = 2], client: c1}
  - {crash: n5, id: second}
  - {crash: meta1}
  - {crash: meta2}
  - {perform: [read z], client: c1, result: fail}
  - {perform: [write x = 2, write y = 2], client: c1}
  - {begin: [write x = 3, write z = 3], client: c2}
  - {await: c2, result: any}
  - {wait: 1s}
  - {perform: [read x, read y], client: c1, result: [2, 2]}
  - {end: second}
  - {perform: [read z], client: c1, result: [2]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..5
