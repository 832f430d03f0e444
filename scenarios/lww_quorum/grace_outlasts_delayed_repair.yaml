# The grace period of a tombstone starts only when every replica has it.
sim: 1
scenario: grace_outlasts_delayed_repair
about: >-
  n3 misses a deletion for longer than the grace period. It then sends the deleted value for
  anti-entropy, just before it receives the tombstone. That message is delayed by far less than the
  grace period, so the tombstone must still exist when it arrives.
nodes: {count: 3, run: lww_quorum, settings: {grace: 2s, anti_entropy: 50ms, handoff: 0s}}
time: {run: 30s, recover: 2s}
steps:
  - {perform: write x = 1, through: n1}
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {operator: delete, key: x, through: n1}
  - {wait: 5s}
  - {hold: SyncRanges, nth: all, for: 900ms}
  - {end: away}
  - {wait: 10s}
  - {perform: read x, through: n2, result: nil}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..10
