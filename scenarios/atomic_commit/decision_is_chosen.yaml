# A commit that the acceptors have chosen survives a coordinator crash before any node learns of it.
sim: 1
scenario: decision_is_chosen
about: >-
  n1 takes over and tries to propose an abort. The acceptors report the value that they have
  accepted, and n1 gets that value chosen again. See Raptis, Distributed Systems for Practitioners,
  section on distributed transactions via consensus.
nodes: {count: 4, run: atomic_commit, settings: {protocol: consensus}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: Phase2b, nth: all, id: news}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {sent: Phase2b, nth: 8}}
  - {crash: c1}
  - {wait: 50ms}
  - {end: news}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [1, 2, 3]}
check:
  - strict-serializable
  - invariants
  - invariant: takeover-committed
expect: pass
seeds: 1..10
