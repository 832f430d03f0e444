# The read locks of a client that has failed expire.
sim: 1
scenario: abandoned_locks_expire
about: >-
  c1 takes a read lock on x and is then cut off. The younger transaction of c2 cannot wound it, so
  it waits until the lock expires.
nodes: {count: 3, run: spanner}
clients: {count: 2, timeout: 2s}
workload: {kind: list-append}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {drop: Commit, from: c1, nth: all}
  - {begin: [append x 1], client: c1}
  - {until: {sent: Commit, from: c1}}
  - {perform: [append x 2], client: c2}
  - {perform: [read x], client: c2, result: [[2]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
