# Servers that acknowledge writes before syncing them lose those writes in a power failure.
sim: 1
scenario: update_without_sync
about: >-
  The broken variant omits the rule that a server syncs a write before it acknowledges the write.
  All three servers lose power at once.
nodes: {count: 3, run: primary_backup, variant: update_without_sync}
clients: {count: 2, timeout: 3s}
time: {run: 10s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1}
  - {crash: n1, disk: lose-unsynced, id: down1}
  - {crash: n2, disk: lose-unsynced, id: down2}
  - {crash: n3, disk: lose-unsynced, id: down3}
  - {end: down1}
  - {end: down2}
  - {end: down3}
  - {perform: read x, client: c2, result: nil}
check:
  - linearizable
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
