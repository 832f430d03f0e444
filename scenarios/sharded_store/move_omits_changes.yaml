# A move that sends only its first copy loses the writes made during the copy.
sim: 1
scenario: move_omits_changes
about: >-
  The source serves the range while the copy is in flight. Redis 8.8.0 likewise acknowledges MSETEX
  during an atomic slot migration, and then loses it.
nodes: {count: 9, run: sharded_store, variant: move_omits_changes}
clients: {count: 2, timeout: 5s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1}
  - {hold: shard2.Done, id: copying}
  - {operator: move, key: x, to: shard2, await: false}
  - {until: {held: shard2.Done}}
  - {perform: write x = 2, client: c1}
  - {end: copying}
  - {await: operator}
  - {perform: read x, client: c2}
check:
  - linearizable
expect: {violation: linearizable}
seeds: 1..5
