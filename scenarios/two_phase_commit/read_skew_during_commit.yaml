# A reader without locks sees a transfer that has committed on one node but not yet on the other.
sim: 1
scenario: read_skew_during_commit
about: >-
  The broken variant omits the rule that reads take locks. An amount of 50 has left x but not
  reached y, so the total is 50 short. See Raptis, Distributed Systems for Practitioners, on dirty
  reads.
nodes: {count: 3, run: two_phase_commit, variant: read_without_lock, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {perform: [write x = 100, write y = 100]}
  - {wait: 1s}
  - {hold: Commit, to: n3, id: late}
  - {begin: [add x -50, add y 50], client: c1}
  - {until: {held: Commit, to: n3}}
  - {await: c1}
  - {perform: [read x, read y], client: c2, result: [50, 100]}
  - {end: late}
  - {wait: 1s}
  - {perform: [read x, read y], client: c2, result: [50, 150]}
check:
  - invariants
expect: {violation: serial-at-lock-point}
seeds: 1..10
