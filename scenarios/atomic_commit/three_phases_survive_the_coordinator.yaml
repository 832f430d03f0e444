# In three-phase commit, the participants finish a transaction after the coordinator crashes.
sim: 1
scenario: three_phases_survive_the_coordinator
about: >-
  Same steps as figure_25_three_phases_split, without the partition. n1 is prepared to commit, which
  implies that all participants voted yes, so n1 leads the others to commit. See Raptis, Distributed
  Systems for Practitioners, section on three-phase commit.
nodes: {count: 3, run: atomic_commit, settings: {protocol: three_phase}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 3s}
steps:
  - {wait: 1s}
  - {drop: PrepareToCommit, from: c1, to: n2}
  - {drop: PrepareToCommit, from: c1, to: n3}
  - {begin: [write x = 1, write y = 2, write z = 3], client: c1}
  - {until: {sent: Standing, from: n1}}
  - {crash: c1}
  - {wait: 1s}
  - {perform: [read x, read y, read z], client: c2, result: [1, 2, 3]}
check:
  - strict-serializable
  - invariants
  - invariant: takeover-committed
expect: pass
seeds: 1..10
