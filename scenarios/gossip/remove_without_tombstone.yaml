# Without tombstones, a node that was partitioned away restores an element removed from a set.
sim: 1
scenario: remove_without_tombstone
about: >-
  The broken variant omits the rule that a removed element leaves its identifier as a tombstone. The
  other nodes cannot recognize that the element from n3 is obsolete.
nodes: {count: 3, run: gossip, variant: remove_without_tombstone, settings: {type: set}}
clients: {count: 2, timeout: 1s}
workload: {kind: set}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add cart 1, client: c1, through: n1}
  - {wait: 1s}
  - {isolate: n3, id: away}
  - {operator: remove, key: cart, element: 1, at: n1}
  - {wait: 2s}
  - {perform: read cart, client: c1, through: n1, result: []}
  - {end: away}
  - {wait: 3s}
  - {perform: read cart, client: c1, through: n1, result: [1]}
check:
  - invariant: acknowledged-writes-survive
expect: {violation: acknowledged-writes-survive}
seeds: 1..10
