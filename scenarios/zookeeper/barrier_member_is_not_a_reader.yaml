# Entering a barrier creates an ordinary znode, which a shared lock on the same path waits for.
sim: 1
scenario: barrier_member_is_not_a_reader
about: >-
  Only the share operation marks its znode as a reader's. c2 gets the lock once c1 has left.
nodes: {count: 3, run: zookeeper}
clients: {count: 2, timeout: 2s}
workload: {kind: recipes}
time: {run: 8s, recover: 0s}
steps:
  - {until: {role: leader}}
  - {perform: enter b 1, client: c1}
  - {perform: share b, client: c2, result: {info: timeout}}
  - {perform: release b, client: c1}
  - {perform: share b, client: c2}
check:
  - invariants
expect: pass
seeds: 1..10
