# In an observed-remove set, an add wins over a concurrent remove of the same element.
sim: 1
scenario: add_wins_over_concurrent_remove
about: >-
  A remove deletes only the additions that its node has observed. A concurrent addition of the same
  value has a different identifier and survives. See Raptis, Distributed Systems for Practitioners,
  on CRDTs.
nodes: {count: 3, run: gossip, settings: {type: set}}
clients: {count: 2, timeout: 1s}
workload: {kind: set}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add cart 1, client: c1, through: n1}
  - {perform: add cart 2, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1, c1], [n2, n3, c2]], id: cut}
  - {operator: remove, key: cart, element: 1, at: n3}
  - {operator: remove, key: cart, element: 2, at: n3}
  - {perform: read cart, client: c2, through: n3, result: []}
  - {perform: add cart 1, client: c1, through: n1}
  - {end: cut}
  - {wait: 3s}
  - {perform: read cart, client: c2, through: n2, result: [1]}
check:
  - invariants
expect: pass
seeds: 1..10
