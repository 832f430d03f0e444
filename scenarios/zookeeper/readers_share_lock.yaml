# Two readers share a read-write lock after one writer and before the next.
sim: 1
scenario: readers_share_lock
about: >-
  This is a ZooKeeper recipe. See Raptis, Distributed Systems for Practitioners, section on
  ZooKeeper.
nodes: {count: 3, run: zookeeper}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: acquire x, client: c1, result: 1}
  - {begin: share x, client: c2}
  - {wait: 200ms}
  - {begin: share x, client: c3}
  - {wait: 200ms}
  - {begin: acquire x, client: c4}
  - {wait: 200ms}
  - {perform: release x, client: c1}
  - {await: c2, result: 2}
  - {await: c3, result: 3}
  - {perform: release x, client: c3}
  - {perform: release x, client: c2}
  - {await: c4, result: 4}
check:
  - invariants
expect: pass
seeds: 1..10
