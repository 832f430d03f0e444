# A sequence ordered by element identifier converges, but puts an insert in the wrong position.
sim: 1
scenario: order_by_id
nodes: {count: 3, run: gossip, variant: order_by_id, settings: {type: sequence}}
clients: {count: 1, timeout: 1s}
workload: {kind: set}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add text 1, client: c1, through: n3}
  - {perform: add text 2, client: c1, through: n3}
  - {perform: add text 3, client: c1, through: n3}
  - {wait: 1s}
  - {operator: insert, key: text, element: 9, position: 1, at: n1}
check:
  - invariants
expect: {violation: writes-follow-observed-state}
seeds: 1..10
