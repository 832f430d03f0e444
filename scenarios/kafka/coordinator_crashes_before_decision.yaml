# A commit that only the failed coordinator knew of is aborted in every partition.
sim: 1
scenario: coordinator_crashes_before_decision
about: >-
  The coordinator n3 crashes before its decision is replicated, and so does the producer. The next
  coordinator finds an open transaction and aborts it after its timeout. See Raptis, Distributed
  Systems for Practitioners, section on Kafka.
nodes:
  count: 3
  run: kafka
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1, append y 2], client: c1}
  - {until: {sent: EndTransaction}}
  - {drop: Fetched, from: n3, nth: all}
  - {wait: 50ms}
  - {crash: c1}
  - {crash: transaction.coordinator}
  - {wait: 3s}
  - {perform: [append x 3, append y 4], client: c2}
  - {wait: 200ms}
  - {perform: poll x, client: c2, result: [[2, 3]]}
  - {perform: poll y, client: c2, result: [[2, 4]]}
check:
  - kafka
  - invariants
  - invariant: transaction-timed-out
expect: pass
seeds: 1..10
