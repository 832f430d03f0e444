# A Lamport clock that ignores the timestamps that clients have read violates causal order.
sim: 1
scenario: timestamp_ignores_read
about: >-
  The broken variant omits the rule that a new timestamp exceeds all timestamps that the client has
  read. A node that was partitioned continues from its old counter, so a client's write loses to the
  value that the client read elsewhere.
nodes: {count: 3, run: lww_quorum, variant: timestamp_ignores_read, settings: {order: lamport}}
clients: {count: 3, timeout: 1s}
workload: {kind: register, rate: 20/s, keys: 1, mix: {read: 50%, write: 50%, cas: 0%}}
time: {run: 5s, recover: 1s}
faults:
  - {every: 100ms..500ms, random: [partition, isolate, one_way], for: 200ms..1s}
check:
  - invariant: causal-order-respected
expect: {violation: causal-order-respected}
seeds: 1..50
