# If a value changes after a client has read it, every participant aborts the write.
sim: 1
scenario: interactive_transaction_restarts
about: >-
  c1 reads x from a snapshot and submits its write of y on condition that x is unchanged. c2 changes
  x first. Both partitions abort without a vote, and c1 starts again. See Raptis, Distributed
  Systems for Practitioners, section on FaunaDB.
nodes: {count: 3, run: calvin, settings: {transactions: interactive}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {hold: Submit, from: c1, id: late}
  - {begin: [read x, append y 2, read y], client: c1}
  - {until: {held: Submit}}
  - {perform: [read y, append x 3], client: c2, result: [nil]}
  - {end: late}
  - {await: c1, result: [[1, 3], [2]]}
  - {perform: [read y], client: c2, result: [[2]]}
check:
  - strict-serializable
  - invariants
  - invariant: reconnaissance-was-stale
  - invariant: aborted-by-all
expect: pass
seeds: 1..10
