# The producer's checksum reveals bits that flip in memory. A redelivery repairs the error in the
# consumer. The broker has no intact copy of the second message, which becomes a dead letter.
sim: 1
scenario: end_to_end_checksum_catches_memory_errors
nodes:
  count: 1
  run: messaging
  settings: {max_deliveries: 2}
clients: {count: 1, timeout: 2s}
time: {run: 4s, recover: 1s}
steps:
  - {operator: flip_bit, at: n1}
  - {perform: add x 5}
  - {wait: 1s}
  - {perform: read x, result: 5}
  - {operator: flip_bit, at: broker}
  - {perform: add x 10}
  - {wait: 1500ms}
  - {perform: read x, result: 5}
check: [invariants]
expect: pass
seeds: 1..3
