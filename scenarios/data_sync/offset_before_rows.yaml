# A view that stores its offset ahead of its rows skips events after a restart.
sim: 1
scenario: offset_before_rows
about: >-
  Same steps as view_replays_from_snapshot. The stored offset is past the third event, as with
  Kafka's automatic commits and a consumer that buffers its writes.
nodes:
  count: 2
  run: data_sync
  variant: offset_before_rows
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
  - {perform: read z, result: any}
check:
  - invariants
expect: {violation: views-converge}
seeds: 1..3
