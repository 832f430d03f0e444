# If the coordinator fails before it decides, its successor aborts and the locks are released.
sim: 1
scenario: coordinator_fails_before_deciding
about: >-
  Both shards have voted yes when the coordinator's leader and the client crash. The participant
  asks the coordinator's group, whose new leader replicates an abort. A delayed copy of the client's
  request then cannot commit the transaction.
nodes: {count: 3, run: sharded_store, settings: {consensus: [raft, paxos]}}
clients: {count: 2, timeout: 5s}
workload: {kind: rw-register}
time: {run: 5s, recover: 1s}
steps:
  - {perform: [write x = 1, write y = 1], client: c1}
  - {wait: 100ms}
  - {begin: [write x = 2, write y = 2], client: c1}
  - {until: {failpoint: votes_collected}}
  - {crash: shard1.leader}
  - {crash: c1}
  - {perform: [read x, read y], client: c2, result: [1, 1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..5
