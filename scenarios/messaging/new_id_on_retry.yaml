# A producer that creates the id inside its retry loop defeats deduplication.
sim: 1
scenario: new_id_on_retry
nodes:
  count: 1
  run: messaging
  variant: new_id_on_retry
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Confirm, nth: 1}
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
