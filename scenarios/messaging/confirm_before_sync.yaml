# The broker confirms a message and loses power before the message is on its disk.
sim: 1
scenario: confirm_before_sync
nodes:
  count: 1
  run: messaging
  variant: confirm_before_sync
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {stall: broker, id: busy}
  - {begin: add x 5}
  - {wait: 50ms}
  - {crash: broker, disk: lose-unsynced, for: 100ms}
  - {end: busy}
  - {await: c1}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
