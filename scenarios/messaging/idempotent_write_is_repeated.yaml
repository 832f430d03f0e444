# A write is idempotent, so processing it twice in a row is harmless even without deduplication.
sim: 1
scenario: idempotent_write_is_repeated
nodes:
  count: 1
  run: messaging
  settings: {transport: direct, dedup: off, guarantee: at_least_once}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Confirm, nth: 1}
  - {perform: write x = 1}
  - {perform: read x, result: 1}
check: [invariants, linearizable]
expect: pass
seeds: 1..3
