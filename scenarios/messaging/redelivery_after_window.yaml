# The only consumer is down for longer than its ids are kept, so the redelivered message looks new.
sim: 1
scenario: redelivery_after_window
nodes:
  count: 1
  run: messaging
  settings: {dedup_window: 1s}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: effect_applied}, crash: trigger_node, for: 1500ms}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
