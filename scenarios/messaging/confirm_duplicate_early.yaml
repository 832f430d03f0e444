# The broker confirms a retry as a duplicate while the original still waits for the disk, and then
# loses power.
sim: 1
scenario: confirm_duplicate_early
nodes:
  count: 1
  run: messaging
  variant: confirm_duplicate_early
  settings: {dedup: both}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {stall: broker, id: busy}
  - {begin: add x 5}
  - {wait: 300ms}  # the producer retries
  - {crash: broker, disk: lose-unsynced, for: 100ms}
  - {end: busy}
  - {await: c1}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
