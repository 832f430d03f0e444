# Quorum commit stays atomic when two participants take over one after the other.
sim: 1
scenario: two_takeovers
about: >-
  n1 has all participants prepare to abort, aborts, and crashes. Then the coordinator's delayed
  PrepareToCommit arrives. n2 and n3 are already prepared to abort, so n2 takes over and both abort
  too. See Raptis, Distributed Systems for Practitioners, section on quorum-based commit.
nodes: {count: 3, run: atomic_commit, settings: {protocol: quorum}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {hold: PrepareToCommit, from: c1, id: late}
  - {drop: Abort, from: n1, to: n2}
  - {drop: Abort, from: n1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {held: PrepareToCommit, nth: 3}}
  - {crash: c1}
  - {until: {sent: Abort, from: n1}}
  - {wait: 20ms}
  - {crash: n1, id: first}
  - {end: late}
  - {wait: 2s}
  - {end: first}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [nil, nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: several-took-over
expect: pass
seeds: 1..10
