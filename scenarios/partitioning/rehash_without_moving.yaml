# Changing the placement without moving the rows loses them.
sim: 1
scenario: rehash_without_moving
about: >-
  x belongs to n3, and to n2 once n3 is removed. A cache can afford the misses; a store cannot.
nodes:
  count: 3
  run: partitioning
  variant: rehash_without_moving
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {operator: remove_node, node: n3}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
