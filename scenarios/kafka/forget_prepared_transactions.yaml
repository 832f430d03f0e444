# A coordinator that does not resume decided transactions leaves a partition blocked forever.
sim: 1
scenario: forget_prepared_transactions
about: >-
  The broken variant omits the rule that a new coordinator writes the markers of the decisions in
  its log. Same crash as in coordinator_crashes_between_markers.
nodes:
  count: 3
  run: kafka
  variant: forget_prepared_transactions
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1, append y 2], client: c1}
  - {until: {failpoint: marker_written}}
  - {crash: transaction.coordinator}
check:
  - invariant: transactions-end
expect: {violation: transactions-end}
seeds: 1..10
