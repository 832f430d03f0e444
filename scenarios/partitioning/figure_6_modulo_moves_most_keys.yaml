# With hash mod n, removing one of four servers moves three quarters of the keys.
sim: 1
scenario: figure_6_modulo_moves_most_keys
about: >-
  Only the quarter of the keys that n3 has would need to move, but the divisor changes for all.
  See Raptis, Distributed Systems for Practitioners, figure 6.
nodes:
  count: 4
  run: partitioning
  settings: {scheme: modulo, moved_max: 50%}
time: {run: 1s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {operator: remove_node, node: n3}
  - {perform: read x, result: 1}
check: [linearizable, invariants]
expect: {violation: moved-keys}
