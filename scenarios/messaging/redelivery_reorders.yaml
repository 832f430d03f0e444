# A returned message is processed after its successor, so an old value overwrites a new one. With
# `ordering: per_key`, the scenario passes.
sim: 1
scenario: redelivery_reorders
nodes:
  count: 2
  run: messaging
  settings: {require_order: on}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
steps:
  - {drop: Delivery, nth: 1}
  - {perform: write x = 1}
  - {perform: write x = 2}
  - {wait: 1500ms}
  - {perform: read x}
check: [invariants]
expect: {violation: processed-in-order}
seeds: 1..3
