# A leader that is deposed while its move waits for a transaction does not hand off the range.
sim: 1
scenario: deposed_source_keeps_waiting
about: >-
  The end of its leadership also ends its wait. Only its successor may continue, once the
  transaction has finished.
nodes: {count: 9, run: sharded_store, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 5s}
workload: {kind: rw-register}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1s}
  - {hold: shard2.Finish, id: decision}
  - {hold: Inquire, id: inquiries}
  - {perform: [write x = 1, write y = 1], client: c1}
  - {operator: move, key: y, to: shard3, await: false}
  - {until: {failpoint: range_frozen}}
  - {wait: 100ms}
  - {pause: shard2.leader, id: paused}
  - {wait: 1s}
  - {end: paused}
  - {wait: 500ms}
  - {end: decision}
  - {end: inquiries}
  - {await: operator}
  - {perform: [read x, read y], client: c2, result: [1, 1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..5
