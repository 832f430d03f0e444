# An open transaction hides later records from read_committed consumers until it times out.
sim: 1
scenario: open_transaction_blocks_readers
about: >-
  The producer c1 crashes before it commits. The record of c2 is committed, but lies beyond the last
  stable offset. Once the coordinator has aborted the first transaction, a poll skips its record.
nodes:
  count: 3
  run: kafka
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1], client: c1}
  - {until: {failpoint: before_end}}
  - {crash: c1}
  - {perform: [append x 2], client: c2}
  - {perform: poll x, client: c2, result: fail}
  - {wait: 1500ms}
  - {perform: poll x, client: c2, result: [[1, 2]]}
check:
  - kafka
  - invariants
  - invariant: transaction-timed-out
expect: pass
seeds: 1..10
