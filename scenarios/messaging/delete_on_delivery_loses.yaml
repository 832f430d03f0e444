# The broker deletes a message when it delivers it, and the consumer crashes before processing it.
sim: 1
scenario: delete_on_delivery_loses
nodes:
  count: 2
  run: messaging
  settings: {ack: before_processing}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: received}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
