# A coordinator that crashes after deciding, but before announcing it, resumes from its log.
sim: 1
scenario: coordinator_resumes_its_decision
about: >-
  The decision is synced to the write-ahead log before any participant is notified. See Raptis,
  Distributed Systems for Practitioners, section on two-phase commit.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {failpoint: decided, node: n1}}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {await: c1, result: {info: timeout}}
  - {end: down}
  - {wait: 2s}
  - {perform: [read x, read y], client: c2, result: [1, 2]}
check:
  - strict-serializable
  - invariants
  - invariant: coordinator-resumed
expect: pass
seeds: 1..10
