# A restarted view restores its snapshot and replays the rest of the log.
sim: 1
scenario: view_replays_from_snapshot
about: >-
  The snapshot has the first two events. The index had applied the third only in memory, and the
  fourth is written while it is down.
nodes:
  count: 2
  run: data_sync
  settings: {sync: event_sourcing, reads: index, snapshot_every: 2}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {perform: write y = 2}
  - {wait: 100ms}
  - {perform: write z = 3}
  - {wait: 100ms}
  - {crash: index, disk: lose-unsynced, for: 100ms}
  - {perform: write x = 4}
  - {wait: 500ms}
  - {perform: read x, result: 4}
  - {perform: read y, result: 2}
  - {perform: read z, result: 3}
check:
  - invariants
expect: pass
seeds: 1..3
