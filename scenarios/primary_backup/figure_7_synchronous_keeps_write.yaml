# With synchronous replication, a write is readable on every backup and survives a leader crash.
sim: 1
scenario: figure_7_synchronous_keeps_write
about: >-
  Every server serves reads from its local state, and then the leader crashes. See Raptis,
  Distributed Systems for Practitioners, first half of figure 7.
nodes: {count: 3, run: primary_backup, settings: {reads: any}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {perform: read x, client: c2, through: n3, result: 1}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1, disk: lose-unsynced}
  - {perform: read x, client: c2, through: n2, result: 2}
  - {perform: read x, client: c2, through: n3, result: 2}
  - {perform: write x = 3, client: c1}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
