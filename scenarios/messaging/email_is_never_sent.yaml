# A consumer that records the id first and then crashes never sends the email, because the
# redelivery looks like a duplicate.
sim: 1
scenario: email_is_never_sent
nodes:
  count: 2
  run: messaging
  settings: {id_recorded: before_effect}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: id_recorded}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-least-once}
seeds: 1..3
