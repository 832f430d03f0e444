# A read_uncommitted consumer sees the records of an aborted transaction.
sim: 1
scenario: read_uncommitted_sees_aborted
about: >-
  The protocol is unmodified: isolation.level=read_uncommitted, Kafka's default, permits this. See
  Raptis, Distributed Systems for Practitioners, section on Kafka.
nodes:
  count: 3
  run: kafka
  settings: {partitions: 2, transactions: on, abort_every: 2, isolation: read_uncommitted}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 1}
time: {run: 3s, recover: 1s}
steps:
  - {perform: [append x 1], client: c1}
  - {perform: [append x 2], client: c1, result: fail}
  - {perform: poll x, client: c2, result: [[0, 1], [2, 2]]}
check:
  - kafka
expect: {violation: kafka}
seeds: 1..10
