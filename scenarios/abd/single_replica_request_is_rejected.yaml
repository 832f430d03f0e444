# An ABD client rejects an operation that is directed at a single replica, and reports why.
sim: 1
scenario: single_replica_request_is_rejected
about: >-
  ABD has no coordinator and no leader. A read or write through one replica fails, and the same
  operation succeeds when the client contacts all replicas.
nodes: {count: 3, run: abd}
clients: {count: 2, timeout: 1s}
workload: {kind: register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: n1, result: {fail: "asks all replicas, not one"}}
  - {perform: read x, client: c2, result: nil}
  - {perform: write x = 2, client: c1}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
