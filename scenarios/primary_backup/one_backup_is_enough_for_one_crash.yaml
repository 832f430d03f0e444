# A write that one backup has acknowledged survives one crash.
sim: 1
scenario: one_backup_is_enough_for_one_crash
about: >-
  Only n3 has the last write when n1 crashes. n2 precedes n3 in the view, but the backup with the
  most updates becomes leader.
nodes: {count: 3, run: primary_backup, settings: {acknowledged_by: one}}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 3s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {wait: 100ms}
  - {drop: Update, from: n1, to: n2, nth: all}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1, disk: lose-unsynced}
  - {perform: read x, client: c2, result: 2}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
