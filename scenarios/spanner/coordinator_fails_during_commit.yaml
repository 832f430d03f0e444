# A commit survives the failure of the coordinator's leader.
sim: 1
scenario: coordinator_fails_during_commit
about: >-
  The leader of shard1 crashes for good after it has replicated the decision, and before it has
  announced it. Another replica completes the commit. See Raptis, Distributed Systems for
  Practitioners, section on Spanner.
nodes: {count: 6, run: spanner, settings: {consensus: [paxos, raft]}}
clients: {count: 2, timeout: 3s}
workload: {kind: rw-register}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {until: {failpoint: shard1.decision_logged}}
  - {crash: shard1.leader}
  - {await: c1, result: ok}
  - {perform: [read x, read y], client: c2, result: [1, 1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
