# A range that leaves while a transaction is prepared on it loses the committed write.
sim: 1
scenario: move_ignores_prepared
about: >-
  The steps are those of move_during_commit.yaml. The broken variant hands y to shard3 at once. When
  shard2 learns the decision, it writes to a key that it no longer owns, so a reader sees half of
  the transaction.
nodes: {count: 9, run: sharded_store, variant: move_ignores_prepared}
clients: {count: 2, timeout: 5s}
workload: {kind: list-append}
time: {run: 8s, recover: 1s}
steps:
  - {perform: [append x 1, append y 1], client: c1}
  - {wait: 100ms}
  - {hold: shard2.Finish, id: decision}
  - {hold: Inquire, id: inquiries}
  - {begin: [append x 2, read y, append y 2], client: c1}
  - {until: {failpoint: shard1.decision_logged}}
  - {crash: shard1.leader, for: 1s}
  - {operator: move, key: y, to: shard3, await: false}
  - {await: c1, result: [[1]]}
  - {wait: 1s}
  - {crash: shard2.leader, for: 1s}
  - {crash: map.leader, for: 1s}
  - {wait: 1s}
  - {end: decision}
  - {end: inquiries}
  - {await: operator}
  - {perform: [read x, read y], client: c2}
check:
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..5
