# A server joins and another leaves while clients run, and no data is lost.
sim: 1
scenario: quiet_cluster
about: >-
  Four servers own the keys, each with 100 points on a hash ring, and n5 is a spare. The report
  shows how evenly the keys are spread and how many move.
nodes:
  count: 5
  run: partitioning
  settings: {scheme: ring, virtual_nodes: 100, members: 4}
clients: {count: 3}
workload: {kind: register, keys: 20, rate: 50/s, operations: 300}
time: {run: 2s, recover: 1s}
steps:
  - {wait: 500ms}
  - {operator: add_node, node: n5}
  - {wait: 500ms}
  - {operator: remove_node, node: n2}
check:
  - linearizable
  - invariants
  - invariant: row-moved
  - invariant: router-redirected
expect: pass
seeds: 1..3
