# The next transaction coordinator writes the markers that its predecessor could not.
sim: 1
scenario: coordinator_crashes_between_markers
about: >-
  The coordinator n3 crashes when x has its commit marker and y does not. The decision is in the
  transaction log, so the next leader of that partition finishes the commit. See Raptis, Distributed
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
  - {until: {failpoint: marker_written}}
  - {crash: transaction.coordinator}
  - {perform: poll x, client: c2, result: [[0, 1]]}
  - {perform: poll y, client: c2, result: fail}
  - {wait: 2s}
  - {perform: poll y, client: c2, result: [[0, 2]]}
check:
  - kafka
  - invariants
  - invariant: coordinator-changed
expect: pass
seeds: 1..10
