# CDC that reads unsynced log records publishes a change that a crash undoes.
sim: 1
scenario: capture_before_flush
about: >-
  The database loses power before its sync completes. The index keeps a value that was never
  committed.
nodes:
  count: 2
  run: data_sync
  variant: capture_before_flush
  settings: {sync: cdc}
clients: {count: 1, timeout: 1s, retries: false}
time: {run: 3s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {wait: 20ms}
  - {stall: database, id: busy}
  - {begin: write x = 2}
  - {wait: 50ms}
  - {crash: database, disk: lose-unsynced, for: 100ms}
  - {end: busy}
  - {await: c1, result: info}
check:
  - invariants
expect: {violation: only-committed-changes}
seeds: 1..3
