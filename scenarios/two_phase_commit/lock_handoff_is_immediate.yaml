# A waiter gets a lock as soon as it is freed: a read lock at the vote, a write lock at the outcome.
sim: 1
scenario: lock_handoff_is_immediate
about: >-
  A retry would take ten seconds, and the client timeout is three seconds. c1 has read x and written
  y. c2 can write x as soon as the participant of c1 has voted, and c3 can read y as soon as it has
  committed.
nodes:
  count: 2
  run: two_phase_commit
  settings: {roles: separate, lock_poll_timeout: 10s, rpc_timeout: 20s}
clients: {count: 3, timeout: 3s, retries: false}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {hold: Prepare, id: votes}
  - {hold: Commit, id: outcomes}
  - {begin: [read x, write y = 1], client: c1}
  - {until: {held: Prepare, to: n2}}
  - {begin: [write x = 2], client: c2}
  - {begin: [read y], client: c3}
  - {wait: 100ms}
  - {end: votes}
  - {await: c2}
  - {await: c1, result: [nil]}
  - {end: outcomes}
  - {await: c3, result: [1]}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
