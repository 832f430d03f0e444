# Each change gets the next revision, and deleting a missing key uses none.
sim: 1
scenario: revisions_count_changes
about: >-
  The first revision of an empty store is 1. Writing the same value again is a change. Observed in
  etcd 3.4.23.
nodes: {count: 3, run: etcd}
clients: {count: 2, timeout: 2s}
workload: {kind: watch}
time: {run: 10s, recover: 1s}
steps:
  - {perform: put x 7, client: c1, result: 2}
  - {perform: put x 7, client: c2, result: 3}
  - {perform: del y, client: c1, result: 0}
  - {perform: del x, client: c1, result: 4}
  - {perform: put y 8, client: c2, result: 5}
  - {perform: watch all, client: c2}
check: [watch, invariants]
expect: pass
seeds: 1..10
