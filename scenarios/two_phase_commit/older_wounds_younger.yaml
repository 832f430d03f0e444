# With wound-wait, the older of two conflicting transactions aborts the younger and commits.
sim: 1
scenario: older_wounds_younger
about: >-
  No deadlock detection is needed. An older transaction never waits for a younger transaction that
  has not yet voted, and a younger transaction waits for an older one, so no cycle forms. See
  Raptis, Distributed Systems for Practitioners, sections on two-phase locking and Spanner.
nodes:
  count: 3
  run: two_phase_commit
  settings: {roles: separate, rpc_timeout: 5s, deadlocks: wound_wait}
clients: {count: 2, timeout: 10s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Work, from: n1, id: works}
  - {begin: [write x = 1, write y = 1], client: c1}
  - {until: {held: Work, to: n2}}
  - {begin: [write y = 2, write x = 2], client: c2}
  - {until: {held: Work, to: n3}}
  - {deliver: Work, to: n2}
  - {deliver: Work, to: n3}
  - {end: works}
  - {await: c1}
  - {await: c2, result: {fail: "aborted: a participant refused"}}
  - {perform: [read x, read y], client: c2, result: [1, 1]}
check:
  - strict-serializable
  - invariants
  - invariant: deadlock-was-broken
expect: pass
seeds: 1..10
