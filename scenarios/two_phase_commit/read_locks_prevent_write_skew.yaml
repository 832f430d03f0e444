# Read locks prevent write skew: only one of two doctors can go off call.
sim: 1
scenario: read_locks_prevent_write_skew
about: >-
  Each transaction would wait for the other's read lock. The deadlock is broken, and only the
  surviving transaction commits. See Raptis, Distributed Systems for Practitioners, figure 14.
nodes: {count: 3, run: two_phase_commit, settings: {roles: separate}}
clients: {count: 2, timeout: 10s}
workload: {kind: rw-register}
time: {run: 20s, recover: 2s}
steps:
  - {wait: 1s}
  - {perform: [write x = 1, write y = 1]}
  - {begin: [read x, read y, write x = 0], client: c1}
  - {begin: [read x, read y, write y = 0], client: c2}
  - {await: c1, result: any}
  - {await: c2, result: any}
check:
  - strict-serializable
  - invariants
expect: pass
seeds: 1..10
