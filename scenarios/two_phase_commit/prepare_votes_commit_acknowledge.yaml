# Two-phase commit proceeds through prepare, votes, decision, commit and acknowledgments.
sim: 1
scenario: prepare_votes_commit_acknowledge
about: >-
  n1 is the coordinator, n2 stores x, and n3 stores y. The coordinator decides after both have voted
  yes, and the decision is final before any participant learns of it. See Raptis, Distributed
  Systems for Practitioners, figure 24.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Commit, from: n1, id: decision}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {delivered: Prepare, nth: 2}}
  - {until: {failpoint: all_voted_yes, node: n1}}
  - {until: {held: Commit, nth: 2}}
  - {await: c1}
  - {deliver: Commit, to: n2}
  - {deliver: Commit, to: n3}
  - {end: decision}
  - {perform: [read x, read y], client: c2, result: [1, 2]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
