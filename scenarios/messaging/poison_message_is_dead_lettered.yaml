# A message that kills every consumer becomes a dead letter after three deliveries, as with a
# delivery limit of 2 in RabbitMQ. It then no longer blocks its key.
sim: 1
scenario: poison_message_is_dead_lettered
nodes:
  count: 1
  run: messaging
  settings: {max_deliveries: 3, ordering: per_key}
clients: {count: 1, timeout: 2s}
time: {run: 4s, recover: 1s}
faults:
  - {at: {failpoint: received, count: 1}, crash: n1, for: 100ms}
  - {at: {failpoint: received, count: 2}, crash: n1, for: 100ms}
  - {at: {failpoint: received, count: 3}, crash: n1, for: 100ms}
steps:
  - {perform: add x 5}
  - {perform: add x 1}
  - {wait: 2500ms}
  - {perform: read x, result: 1}
check: [invariants]
expect: pass
seeds: 1..3
