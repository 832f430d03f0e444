# Two transactions that acquire locks in the same order do not deadlock: the second one waits.
sim: 1
scenario: lock_order_prevents_deadlock
about: >-
  The transactions are those of deadlock_of_two. All locks are known in advance and acquired in key
  order. See Raptis, Distributed Systems for Practitioners, section on two-phase locking.
nodes:
  count: 3
  run: two_phase_commit
  settings: {roles: separate, rpc_timeout: 5s, deadlocks: ordered}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Work, from: n1, id: works}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {begin: [write y = 2, write x = 2], client: c2}
  - {until: {held: Work, to: n2, nth: 2}}
  - {deliver: Work, to: n2}
  - {end: works}
  - {await: c1}
  - {await: c2}
check:
  - invariants
expect: pass
seeds: 1..10
