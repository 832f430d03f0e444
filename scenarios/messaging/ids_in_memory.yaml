# Ids in the memory of a consumer do not survive its crash, and are unknown to the other consumers.
sim: 1
scenario: ids_in_memory
nodes:
  count: 2
  run: messaging
  variant: ids_in_memory
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: effect_applied}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
