# The handoff of a hint for a purged key leaves no empty entry in the store.
sim: 1
scenario: late_handoff_leaves_key_purged
about: >-
  n3 misses a write of x, which is deleted and purged before n1 hands off its hint at 3 s. The first
  anti-entropy round follows between 4 s and 8 s. The crash acts as an assertion: if n3 had an entry
  for x, the Merkle trees would differ, a node would send SyncRanges and the last step would fail.
nodes:
  count: 3
  run: lww_quorum
  settings: {r: 3, grace: 1s, handoff: 3s, anti_entropy: 8s}
clients: {count: 1, timeout: 500ms, retries: false}
time: {run: 10s, recover: 1s}
faults:
  - {at: {sent: SyncRanges}, crash: n1}
steps:
  - {wait: 100ms}
  - {drop: Keep, from: n1, to: n3}
  - {perform: write x = 1, through: n1}
  - {operator: delete, key: x, through: n1}
  - {wait: 8s}
  - {perform: read x, through: n1, result: nil}
check:
  - invariants
  - invariant: tombstones-purged
expect: pass
seeds: 1..10
