# A partition rejects a record that arrives after its transaction was aborted.
sim: 1
scenario: late_record_is_fenced
about: >-
  The abort marker carries the next producer epoch, which fences the delayed record (KIP-890).
nodes:
  count: 3
  run: kafka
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
  - {perform: poll x, client: c2, result: [[1, 2]]}
check:
  - kafka
  - invariants
  - invariant: producer-fenced
expect: pass
seeds: 1..10
