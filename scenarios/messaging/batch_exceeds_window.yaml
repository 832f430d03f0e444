# Three messages are redelivered to a window of two ids. Each evicts the id of the next, so all
# three are processed twice. With `dedup_ids: 3`, none is.
sim: 1
scenario: batch_exceeds_window
nodes:
  count: 1
  run: messaging
  settings: {dedup_ids: 2}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Ack, nth: all, for: 300ms}
  - {perform: add x 1}
  - {perform: add x 10}
  - {perform: add x 100}
  - {wait: 1500ms}
  - {perform: read x}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
