# A tombstone that all replicas have purged does not reappear after a restart or hide new writes.
sim: 1
scenario: purged_tombstone_stays_purged
about: >-
  The key is deleted through a node whose clock is an hour ahead, so any replica that kept the
  tombstone would discard every new write. The tombstone is purged, all nodes restart, and the key
  is written again.
nodes: {count: 3, run: lww_quorum, settings: {grace: 2s}}
clients: {count: 2, timeout: 5s}
time: {run: 40s, recover: 2s}
steps:
  - {perform: write x = 1, client: c1, through: n1}
  - {clock: n1, step: 1h}
  - {operator: delete, key: x, through: n1}
  - {clock: n1, step: -1h}
  - {wait: 10s}
  - {crash: n1, disk: keep-unsynced, for: 500ms}
  - {crash: n2, disk: keep-unsynced, for: 500ms}
  - {crash: n3, disk: keep-unsynced, for: 500ms}
  - {wait: 2s}
  - {perform: write x = 2, client: c2, through: n1}
  - {perform: read x, client: c2, through: n2, result: 2}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..10
