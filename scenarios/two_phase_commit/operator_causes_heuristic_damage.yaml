# An operator's heuristic abort of a committed transaction leaves it half applied.
sim: 1
scenario: operator_causes_heuristic_damage
about: >-
  n2 has committed, and the Commit to n3 is still in flight when the operator aborts the transaction
  on n3. See Raptis, Distributed Systems for Practitioners, section on two-phase commit.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Commit, to: n3, id: late}
  - {begin: [write x = 1, write y = 2], client: c1}
  - {until: {held: Commit, to: n3}}
  - {operator: decide, at: n3, outcome: abort}
  - {end: late}
  - {await: c1}
  - {wait: 1s}
  - {perform: [read x, read y], client: c2, result: [1, nil]}
check:
  - invariant: heuristic-damage
  - strict-serializable
expect: {violation: strict-serializable}
seeds: 1..10
