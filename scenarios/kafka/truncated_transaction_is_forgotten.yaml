# A transactional record that a broker has truncated no longer holds back its last stable offset.
sim: 1
scenario: truncated_transaction_is_forgotten
about: >-
  Only n1 has the record when it is isolated. It truncates the record as a follower of n2, and then
  leads again.
nodes: {count: 3, run: kafka, settings: {partitions: 2, transactions: on}}
clients: {count: 2, timeout: 3s}
workload: {kind: log-transactions, operations: 0, keys: 1}
time: {run: 8s, recover: 1s}
steps:
  - {begin: [append x 1], client: c1}
  - {until: {sent: Produce, from: c1}}
  - {until: {failpoint: appended, node: n1}}
  - {crash: c1}
  - {isolate: n1, id: away}
  - {wait: 2s}
  - {end: away}
  - {wait: 1s}
  - {crash: n2}
  - {perform: [append x 2], client: c2}
  - {wait: 1s}
  - {perform: poll x, client: c2, through: n1, result: [[1, 2]]}
check:
  - kafka
  - invariants
  - invariant: log-truncated
expect: pass
seeds: 1..10
