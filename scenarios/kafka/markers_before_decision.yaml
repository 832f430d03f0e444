# A coordinator that writes markers before its decision is replicated tears a transaction.
sim: 1
scenario: markers_before_decision
about: >-
  Same crashes as in coordinator_crashes_before_decision. The first coordinator commits the
  transaction in x, and the next one aborts it in y.
nodes:
  count: 3
  run: kafka
  variant: markers_before_decision
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1, append y 2], client: c1}
  - {until: {sent: EndTransaction}}
  - {drop: Fetched, from: n3, nth: all}
  - {drop: WriteMarker, from: n3, to: n2, nth: all}
  - {wait: 50ms}
  - {crash: c1}
  - {crash: transaction.coordinator}
  - {wait: 3s}
check:
  - invariant: transactions-are-atomic
expect: {violation: transactions-are-atomic}
seeds: 1..10
