# A read_committed consumer skips the records of an aborted transaction.
sim: 1
scenario: aborted_records_are_invisible
about: >-
  The client aborts its second transaction. Markers and aborted records occupy offsets, so a
  consumer sees gaps. See Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes:
  count: 3
  run: kafka
  settings: {partitions: 2, transactions: on, abort_every: 2}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {perform: [append x 1, append y 2], client: c1}
  - {perform: [append x 3, append y 4], client: c1, result: fail}
  - {perform: [append x 5], client: c1}
  - {wait: 200ms}
  - {perform: poll x, client: c2, result: [[0, 1], [4, 5]]}
  - {perform: poll y, client: c2, result: [[0, 2]]}
check:
  - kafka
  - invariants
  - invariant: transaction-aborted
expect: pass
seeds: 1..10
