# Participants block if the coordinator crashes after all have voted yes but before it decides.
sim: 1
scenario: coordinator_fails_after_prepare
about: >-
  No participant may decide alone, so the locks are held until the coordinator restarts. Its log
  contains no decision, so the transaction is presumed aborted. See Raptis, Distributed Systems for
  Practitioners, section on two-phase commit.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {failpoint: all_voted_yes, node: n1}}
  - {crash: n1, disk: lose-unsynced, id: down}
  - {await: c1, result: {info: timeout}}
  - {wait: 5s}
  - {end: down}
  - {wait: 2s}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
  - invariant: learned-by-inquiry
expect: pass
seeds: 1..10
