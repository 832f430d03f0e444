# A shopping cart keeps the items that were added on both sides of a partition.
sim: 1
scenario: cart_keeps_both_sides
about: >-
  This is the example from the Dynamo paper. Each side adds to its own version of the cart. After
  the partition heals, the versions are siblings, and a reader gets the items of both. See Raptis,
  Distributed Systems for Practitioners, section on multi-master replication.
nodes: {count: 3, run: lww_quorum, settings: {order: siblings, r: 1, w: 1}}
clients: {count: 3, timeout: 5s}
workload: {kind: set}
time: {run: 20s, recover: 2s}
steps:
  - {perform: add cart 1, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1, n2, c1], [n3, c2]], id: cut}
  - {perform: add cart 2, client: c1, through: n1}
  - {perform: add cart 3, client: c2, through: n3}
  - {perform: read cart, client: c2, through: n3, result: [1, 3]}
  - {end: cut}
  - {wait: 5s}
  - {perform: read cart, client: c3, through: n2, result: [1, 2, 3]}
check:
  - invariants
  - invariant: siblings-observed
expect: pass
seeds: 1..10
