# Removing by value also deletes a concurrent addition of the same value.
sim: 1
scenario: remove_by_value
about: >-
  Compare add_wins_over_concurrent_remove. The broken variant omits the rule that a remove names the
  additions that it deletes.
nodes: {count: 3, run: gossip, variant: remove_by_value, settings: {type: set}}
clients: {count: 2, timeout: 1s}
workload: {kind: set}
time: {run: 10s, recover: 4s}
steps:
  - {perform: add cart 1, client: c1, through: n1}
  - {wait: 1s}
  - {partition: [[n1, c1], [n2, n3, c2]], id: cut}
  - {operator: remove, key: cart, element: 1, at: n3}
  - {perform: add cart 1, client: c1, through: n1}
  - {end: cut}
  - {wait: 3s}
  - {perform: read cart, client: c2, through: n2, result: []}
check:
  - invariant: no-spurious-updates
expect: {violation: no-spurious-updates}
seeds: 1..10
