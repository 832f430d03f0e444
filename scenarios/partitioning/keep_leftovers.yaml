# A copy that the old owner keeps is moved over the newer row by the next rebalance.
sim: 1
scenario: keep_leftovers
about: >-
  x moves from n3 to n2 and is written there. When n3 joins again with the keys from y on, it
  releases its old copy of x a second time.
nodes:
  count: 3
  run: partitioning
  variant: keep_leftovers
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {operator: remove_node, node: n3}
  - {perform: write x = 2, client: c1}
  - {operator: add_node, node: n3, split_at: y}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
