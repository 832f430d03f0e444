# Paxos Commit with three acceptors does not block when one acceptor crashes.
sim: 1
scenario: acceptor_crash_is_tolerated
about: >-
  The failure is that of one_acceptor_is_two_phase_commit, but three acceptors tolerate one crash.
  See Raptis, Distributed Systems for Practitioners, section on distributed transactions via
  consensus.
nodes: {count: 4, run: atomic_commit}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {failpoint: voted_yes, nth: 3}}
  - {crash: n4, id: acceptor}
  - {wait: 3s}
  - {await: c1}
  - {perform: [read x, read y, read z], client: c2, result: [1, 2, 3]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
