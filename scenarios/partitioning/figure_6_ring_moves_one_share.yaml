# With consistent hashing, only the keys of the removed server move.
sim: 1
scenario: figure_6_ring_moves_one_share
about: >-
  With one point per server, they all go to the next server on the ring. See Raptis, Distributed
  Systems for Practitioners, figure 6.
nodes:
  count: 4
  run: partitioning
  settings: {scheme: ring, moved_max: 50%}
time: {run: 1s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {operator: remove_node, node: n3}
  - {perform: read x, result: 1}
check: [linearizable, invariants]
expect: pass
