# After a power failure, the database sends confirmed changes again.
sim: 1
scenario: slot_resends_after_crash
about: >-
  The replication slot's position becomes durable only at a checkpoint, as in PostgreSQL.
nodes:
  count: 2
  run: data_sync
  settings: {sync: cdc, reads: index}
clients: {count: 1, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {wait: 100ms}
  - {crash: database, disk: lose-unsynced, for: 100ms}
  - {wait: 1s}
  - {perform: read x, result: 2}
check:
  - invariants
expect: pass
seeds: 1..3
