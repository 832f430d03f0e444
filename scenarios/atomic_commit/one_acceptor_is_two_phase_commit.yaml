# Paxos Commit with one acceptor is two-phase commit: it blocks while the acceptor is down.
sim: 1
scenario: one_acceptor_is_two_phase_commit
about: >-
  There are no spare acceptors. n4 stores the votes, like the coordinator's log in two-phase commit,
  and crashes after all participants have voted yes. See Raptis, Distributed Systems for
  Practitioners, section on distributed transactions via consensus.
nodes: {count: 4, run: atomic_commit, settings: {acceptors: 1}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {failpoint: voted_yes, nth: 3}}
  - {crash: n4, id: acceptor}
  - {wait: 3s}
  - {perform: [read x], client: c2, result: fail}
  - {end: acceptor}
  - {await: c1, result: any}
  - {wait: 1s}
  - {perform: [read x], client: c2, result: any}
check:
  - strict-serializable
  - invariants
  - invariant: participant-blocked
expect: pass
seeds: 1..10
