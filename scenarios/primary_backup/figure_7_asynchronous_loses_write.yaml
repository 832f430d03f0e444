# With asynchronous replication, an acknowledged write is lost when the leader crashes.
sim: 1
scenario: figure_7_asynchronous_loses_write
about: >-
  The protocol is unmodified, but it is configured to wait for no backup. n2 lacks the write both
  when it serves a read as a backup and after it becomes leader. See Raptis, Distributed Systems for
  Practitioners, second half of figure 7.
nodes: {count: 3, run: primary_backup, settings: {reads: any, acknowledged_by: none}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: Update, from: n1, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c2, through: n2, result: 1}
  - {crash: n1, disk: lose-unsynced}
  - {until: {role: leader, node: n2}}
  - {perform: read x, client: c2, through: n2, result: 1}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
