# An email cannot be sent in a database transaction. A consumer that records the id afterwards and
# crashes in between sends it twice.
sim: 1
scenario: email_is_sent_twice
nodes:
  count: 2
  run: messaging
  settings: {id_recorded: after_effect}
clients: {count: 1, timeout: 2s}
time: {run: 3s, recover: 1s}
faults:
  - {at: {failpoint: effect_applied}, crash: trigger_node, for: 1s}
steps:
  - {perform: add x 5}
check: [invariants]
expect: {violation: processed-at-most-once}
seeds: 1..3
