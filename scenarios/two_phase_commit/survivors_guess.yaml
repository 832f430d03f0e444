# Survivors that guess the outcome abort a transaction that a crashed participant has committed.
sim: 1
scenario: survivors_guess
about: >-
  The broken variant omits the rule that participants keep waiting if all reachable participants are
  in doubt. Only n2 has received the commit, and it crashes together with the coordinator. The
  others take over and abort. See Raptis, Distributed Systems for Practitioners, on coordinator
  takeover in two-phase commit.
nodes: {count: 4, run: two_phase_commit, variant: take_over_by_guess, settings: {roles: separate}}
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
  - {end: coordinator}
  - {await: c1, result: any}
check:
  - invariant: agreement
expect: {violation: agreement}
seeds: 1..10
