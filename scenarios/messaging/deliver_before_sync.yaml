# The broker deletes a message on delivery without waiting for its disk. A power failure brings the
# message back.
sim: 1
scenario: deliver_before_sync
nodes:
  count: 1
  run: messaging
  variant: deliver_before_sync
  settings: {ack: before_processing, dedup: broker, guarantee: at_most_once}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: add x 5}
  - {wait: 100ms}
  - {crash: broker, disk: lose-unsynced, for: 100ms}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
