# Processing takes longer than the visibility timeout, so a second consumer gets the message without
# any fault. With `heartbeat: 100ms`, the scenario passes.
sim: 1
scenario: slow_consumer_is_overtaken
nodes:
  count: 2
  run: messaging
  settings: {dedup: off, work: 700ms, visibility_timeout: 500ms}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
