# A consumer that reads past the last stable offset sees a record that is aborted later.
sim: 1
scenario: poll_beyond_stable_offset
about: >-
  The broken variant omits the rule that read_committed consumers stop at the first open
  transaction. Same crash as in open_transaction_blocks_readers.
nodes:
  count: 3
  run: kafka
  variant: poll_beyond_stable_offset
  settings: {partitions: 2, transactions: on}
clients: {count: 2, timeout: 2s}
workload: {kind: log-transactions, operations: 0, keys: 2}
time: {run: 6s, recover: 5s}
steps:
  - {begin: [append x 1], client: c1}
  - {until: {failpoint: before_end}}
  - {crash: c1}
  - {perform: [append x 2], client: c2}
  - {perform: poll x, client: c2, result: any}
check:
  - invariant: aborted-records-stay-invisible
expect: {violation: aborted-records-stay-invisible}
seeds: 1..10
