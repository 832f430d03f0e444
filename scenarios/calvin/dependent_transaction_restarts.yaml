# A transaction whose record moves after its reconnaissance read aborts and restarts.
sim: 1
scenario: dependent_transaction_restarts
about: >-
  c1 looks up the record of x in the index. Before its transaction is sequenced, c2 moves the record
  to another partition. See Thomson et al. 2012, section 3.2.1.
nodes: {count: 3, run: calvin, settings: {transactions: dependent}}
clients: {count: 2, timeout: 3s}
workload: {kind: list-append}
time: {run: 5s, recover: 2s}
steps:
  - {perform: [append x 1], client: c1}
  - {hold: Submit, from: c1, id: late}
  - {begin: [append x 2], client: c1}
  - {until: {held: Submit}}
  - {perform: [append x 3], client: c2}
  - {end: late}
  - {await: c1}
  - {perform: [read x], client: c2, result: [[1, 3, 2]]}
check:
  - strict-serializable
  - invariants
  - invariant: reconnaissance-was-stale
  - invariant: aborted-by-all
expect: pass
seeds: 1..10
