# In Paxos Commit, the participants commit even if the coordinator crashes after all have voted.
sim: 1
scenario: paxos_commit_survives_coordinator
about: >-
  The coordinator crashes at the same stage as in abort_if_nothing_chosen. Here each vote is already
  in flight to the acceptors, which notify the participants directly. See Raptis, Distributed
  Systems for Practitioners, section on distributed transactions via consensus.
nodes: {count: 4, run: atomic_commit}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {failpoint: voted_yes, nth: 3}}
  - {crash: c1}
  - {wait: 100ms}
  - {perform: [read x, read y, read z], client: c2, result: [1, 2, 3]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
