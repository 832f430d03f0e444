# Both sides of a partition keep updating a CRDT counter, and all nodes converge on the total.
sim: 1
scenario: counter_converges_after_partition
about: >-
  Nodes respond without contacting each other, so the partition blocks no operation. It outlasts the
  suspicion timeout, so each side declares the other dead and must later rediscover it. See Raptis,
  Distributed Systems for Practitioners, on CRDTs.
nodes: {count: 3, run: gossip}
clients: {count: 3, timeout: 1s}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add x 1, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1, c1], [n2, n3, c2, c3]], id: cut}
  - {perform: add x 10, client: c1, through: n1}
  - {perform: add x 100, client: c2, through: n2}
  - {wait: 3s}
  - {perform: read x, client: c1, through: n1, result: 11}
  - {perform: read x, client: c3, through: n3, result: 101}
  - {end: cut}
  - {wait: 3s}
  - {perform: read x, client: c1, through: n1, result: 111}
  - {perform: read x, client: c3, through: n3, result: 111}
check:
  - counter: {model: eventual}
  - invariants
expect: pass
seeds: 1..10
