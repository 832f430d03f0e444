# When a group member crashes, clients that watch the group are notified.
sim: 1
scenario: group_loses_a_member
about: >-
  This is ZooKeeper's group membership recipe. See Raptis, Distributed Systems for Practitioners,
  section on ZooKeeper.
nodes: {count: 3, run: zookeeper}
clients: {count: 4, timeout: 10s}
workload: {kind: recipes}
time: {run: 15s, recover: 1s}
steps:
  - {perform: join workers, client: c1, result: 1}
  - {perform: join workers, client: c2, result: 2}
  - {perform: members workers, client: c3, result: [1, 2]}
  - {crash: c1}
  - {perform: watch workers, client: c3, result: [2]}
check:
  - invariants
  - invariant: session-expired
expect: pass
seeds: 1..10
