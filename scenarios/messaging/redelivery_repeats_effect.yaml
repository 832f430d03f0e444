# A consumer crashes between its effect and its acknowledgment. After the visibility timeout,
# another consumer repeats the effect. Deduplication at the broker does not help.
sim: 1
scenario: redelivery_repeats_effect
nodes:
  count: 2
  run: messaging
  settings: {dedup: broker}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: effect_applied}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
