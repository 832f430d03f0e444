# A tombstone is purged even when its key has a single replica and there is no peer to ask.
sim: 1
scenario: single_replica_purges_tombstone
about: >-
  With N = 1, the key is deleted while the clock is an hour ahead. As long as the tombstone exists,
  every write is acknowledged and discarded.
nodes: {count: 1, run: lww_quorum, settings: {n: 1, r: 1, w: 1, grace: 2s}}
clients: {count: 1, timeout: 5s}
time: {run: 30s, recover: 2s}
steps:
  - {perform: write x = 1}
  - {clock: n1, step: 1h}
  - {operator: delete, key: x, through: n1}
  - {clock: n1, step: -1h}
  - {perform: write x = 2}
  - {perform: read x, result: nil}
  - {wait: 10s}
  - {perform: write x = 3}
  - {perform: read x, result: 3}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..10
