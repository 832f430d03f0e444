# Anti-entropy between equal replicas compares hashes and transfers no state.
sim: 1
scenario: equal_replicas_exchange_only_hashes
about: >-
  Only n1 initiates exchanges, so it sends Contents only to push its state. The crash acts as an
  assertion: if n1 pushed its state after the replicas had converged, the last step would fail.
nodes: {count: 2, run: gossip}
clients: {count: 1, timeout: 100ms, retries: false}
workload: {kind: counter}
time: {run: 3s, recover: 3s}
faults:
  - {at: {sent: Contents, from: n1}, crash: n2}
steps:
  - {drop: Compare, from: n2, nth: all}
  - {drop: Compare, from: n1, nth: all, id: rumors_only}
  - {perform: add x 1, through: n1}
  - {wait: 1s}
  - {end: rumors_only}
  - {wait: 1s}
  - {perform: read x, through: n2, result: 1}
check:
  - invariants
expect: pass
seeds: 1..10
