# A prepared transaction keeps its locks when a participant's leader fails.
sim: 1
scenario: participant_fails_during_commit
about: >-
  The leader of shard2 crashes for good after it has voted yes. Its successor restores the locks
  from the prepare record, so the append of c2 waits until the outcome is known. See Raptis,
  Distributed Systems for Practitioners, section on Spanner.
nodes: {count: 6, run: spanner, settings: {consensus: [paxos, raft]}}
clients: {count: 2, timeout: 5s}
workload: {kind: list-append}
time: {run: 10s, recover: 0s}
steps:
  - {wait: 1s}
  - {hold: shard2.Finish, id: undecided}
  - {hold: Inquire, id: unasked}
  - {perform: [append x 1, append y 1], client: c1}
  - {crash: shard2.leader}
  - {begin: [append y 2], client: c2}
  - {wait: 1500ms}
  - {end: unasked}
  - {await: c2, result: ok}
  - {end: undecided}
  - {perform: [read y], client: c1, result: [[1, 2]]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
