# A confirmation that only says that the message has arrived, like an acknowledgment of TCP, does
# not survive a crash of the receiver.
sim: 1
scenario: transport_ack_is_not_enough
nodes:
  count: 1
  run: messaging
  settings: {transport: direct, ack: before_processing}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {sent: Confirm}, crash: n1, for: 100ms}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
