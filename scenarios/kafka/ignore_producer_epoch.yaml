# A delayed record of an aborted transaction is committed with the producer's next transaction.
sim: 1
scenario: ignore_producer_epoch
about: >-
  Same steps as late_record_is_fenced. The broken variant omits the rule that a partition rejects
  records from an earlier producer epoch.
nodes:
  count: 3
  run: kafka
  variant: ignore_producer_epoch
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {hold: Produce, from: c1, nth: all, id: late}
  - {perform: [append x 1], client: c1, result: fail}
  - {wait: 200ms}
  - {end: late}
  - {perform: [append x 2], client: c1}
  - {wait: 200ms}
  - {perform: poll x, client: c2, result: any}
check:
  - invariant: transactions-are-atomic
expect: {violation: transactions-are-atomic}
seeds: 1..10
