# A search discards a hit whose row has not reached the database yet.
sim: 1
scenario: index_ahead_of_database
about: >-
  The index and the database read the same log at different offsets, so the index has a dangling
  pointer.
nodes:
  count: 2
  run: data_sync
  settings: {sync: event_sourcing, reads: search}
clients: {count: 2, timeout: 1s}
time: {run: 3s, recover: 1s}
steps:
  - {hold: Events, to: database, id: lag}
  - {perform: write x = 1, client: c1}
  - {wait: 20ms}
  - {perform: read x, client: c2, result: nil}
  - {end: lag}
  - {wait: 20ms}
  - {perform: read x, client: c2, result: 1}
check:
  - invariants
expect: pass
seeds: 1..3
