# While the coordinator is down, an operator resolves the in-doubt transaction on each participant.
sim: 1
scenario: operator_decides_in_doubt
about: >-
  If the coordinator's log is lost, the outcome must be decided manually. The operator gives every
  participant the same outcome, which frees the locks. Different outcomes would violate atomicity.
  See Raptis, Distributed Systems for Practitioners, section on two-phase commit.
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
  - {operator: decide, at: n2, outcome: abort}
  - {operator: decide, at: n3, outcome: abort}
  - {end: down}
  - {wait: 2s}
  - {perform: [read x, read y], client: c2, result: [nil, nil]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
