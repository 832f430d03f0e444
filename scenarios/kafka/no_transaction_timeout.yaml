# Without a timeout, the transaction of a crashed producer blocks consumers forever.
sim: 1
scenario: no_transaction_timeout
about: >-
  The broken variant omits the rule that the coordinator aborts a transaction that stays open for
  too long. Same crash as in open_transaction_blocks_readers.
nodes:
  count: 3
  run: kafka
  variant: no_transaction_timeout
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1], client: c1}
  - {until: {failpoint: before_end}}
  - {crash: c1}
  - {perform: [append x 2], client: c2}
check:
  - invariant: transactions-end
expect: {violation: transactions-end}
seeds: 1..10
