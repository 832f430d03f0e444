# A range moves in the middle of a commit, and the leaders of three groups fail.
sim: 1
scenario: move_during_commit
about: >-
  The coordinator, shard1, has replicated its decision to commit when its leader crashes. The
  participant, shard2, is still in doubt when the operator moves y away. The move waits until a new
  leader of shard2 has learned the decision, and takes the write along. The broken variant
  move_ignores_prepared omits that wait.
nodes: {count: 9, run: sharded_store, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 5s}
workload: {kind: list-append}
time: {run: 8s, recover: 4s}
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
  - {perform: [read x, read y], client: c2, result: [[1, 2], [1, 2]]}
check:
  - strict-serializable
  - invariants
  - invariant: move-during-commit
  - invariant: range-moved
expect: pass
seeds: 1..10
