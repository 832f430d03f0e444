# An insert into a sequence CRDT keeps its position when its predecessor is removed concurrently.
sim: 1
scenario: insert_outlives_its_neighbour
about: >-
  A removed element stays in place as an invisible tombstone, so other elements can still be
  anchored after it. See Raptis, Distributed Systems for Practitioners, on CRDTs.
nodes: {count: 3, run: gossip, settings: {type: sequence}}
clients: {count: 1, timeout: 1s}
workload: {kind: set}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add text 1, client: c1, through: n3}
  - {perform: add text 2, client: c1, through: n3}
  - {perform: add text 3, client: c1, through: n3}
  - {wait: 1s}
  - {isolate: n1, id: cut}
  - {operator: remove, key: text, element: 2, at: n1}
  - {operator: insert, key: text, element: 7, position: 0, at: n1}
  - {operator: insert, key: text, element: 9, position: 2, at: n2}
  - {perform: read text, client: c1, through: n1, result: [7, 1, 3]}
  - {perform: read text, client: c1, through: n2, result: [1, 2, 9, 3]}
  - {end: cut}
  - {wait: 3s}
  - {perform: read text, client: c1, through: n1, result: [7, 1, 9, 3]}
check:
  - invariants
expect: pass
seeds: 1..10
