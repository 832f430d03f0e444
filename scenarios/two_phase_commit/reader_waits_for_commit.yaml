# A reader waits for the lock when a transfer has committed on one node but not yet on the other.
sim: 1
scenario: reader_waits_for_commit
about: >-
  y stays locked until its Commit arrives, so the reader sees the correct total. See Raptis,
  Distributed Systems for Practitioners, on dirty reads.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate, rpc_timeout: 5s}}
clients: {count: 2, timeout: 10s, retries: false}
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
  - {begin: [read x, read y], client: c2}
  - {wait: 1s}
  - {end: late}
  - {await: c2, result: [50, 150]}
check:
  - invariants
  - invariant: blocked-by-in-doubt
expect: pass
seeds: 1..10
