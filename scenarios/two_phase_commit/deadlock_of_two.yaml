# When two transactions deadlock, one is aborted and the other commits.
sim: 1
scenario: deadlock_of_two
about: >-
  The wait-for graph has a cycle, and the younger transaction is the victim. See Raptis, Distributed
  Systems for Practitioners, section on two-phase locking.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate, rpc_timeout: 5s}}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Work, from: n1, id: works}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {begin: [write y = 2, write x = 2], client: c2}
  - {until: {held: Work, nth: 2}}
  - {deliver: Work, to: n2}
  - {deliver: Work, to: n3}
  - {end: works}
  - {await: c1, result: any}
  - {await: c2, result: any}
check:
  - invariants
  - invariant: deadlock-was-broken
expect: pass
seeds: 1..10
