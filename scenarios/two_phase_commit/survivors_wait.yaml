# Survivors block when the coordinator and the only participant that knows the outcome have crashed.
sim: 1
scenario: survivors_wait
about: >-
  All remaining participants are in doubt, so they cannot decide. They learn the outcome when a node
  that knows it restarts. See Raptis, Distributed Systems for Practitioners, on coordinator takeover
  in two-phase commit.
nodes: {count: 4, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 1s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Commit, from: n1, id: decision}
  - {begin: [write x = 1, write y = 2, write z = 3, write k4 = 4, write k5 = 5, write k6 = 6]}
  - {until: {held: Commit, nth: 3}}
  - {deliver: Commit, to: n2}
  - {crash: n1, id: coordinator}
  - {crash: n2, id: witness}
  - {wait: 5s}
  - {end: witness}
  - {wait: 4s}
  - {end: coordinator}
  - {await: c1, result: any}
check:
  - invariants
  - invariant: learned-from-a-peer
expect: pass
randomness: none
