# With asynchronous replication, a deposed leader resumes and acknowledges a write that is lost.
sim: 1
scenario: deposed_leader_loses_write
about: >-
  The protocol is unmodified, but it is configured to wait for no backup. Redis with Sentinel
  behaves the same way: a master that resumes after a failover accepts writes for ten seconds and
  then discards them. See Raptis, Distributed Systems for Practitioners, section on single-master
  replication.
nodes: {count: 3, run: primary_backup, settings: {acknowledged_by: none}}
clients: {count: 3, timeout: 5s}
time: {run: 20s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {pause: n1, clocks: run, id: collects_garbage}
  - {drop: Copy, to: n1, nth: all}
  - {begin: write x = 2, client: c1, through: n1}
  - {until: {role: leader, node: n2}}
  - {perform: write x = 3, client: c2, through: n2}
  - {drop: Alive, from: n1, nth: all, id: does_not_hear}
  - {end: collects_garbage}
  - {await: c1}
  - {perform: read x, client: c3, through: n2, result: 3}
check:
  - invariant: one-command-per-position
expect: {violation: one-command-per-position}
seeds: 1..10
