# A router finds the new owner of a key even if the old one cannot redirect it.
sim: 1
scenario: removed_server_is_switched_off
about: >-
  The controller crashes between the steps of a rebalance, and repeats it. n3 is switched off
  afterwards, so the routers must get the layout from the controller.
nodes: {count: 3, run: partitioning, settings: {scheme: range, sample_rows: 100}}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1}
  - {operator: remove_node, node: n3, await: false}
  - {until: {failpoint: all_released}}
  - {crash: controller, disk: lose-unsynced, for: 1500ms}
  - {perform: write a = 1}
  - {await: operator}
  - {crash: n3}
  - {perform: read x, result: 1}
  - {operator: remove_node, node: n3, result: fail}
  - {operator: remove_node, node: n1}
  - {operator: remove_node, node: n2, result: fail}
  - {perform: read a, result: 1}
check: [linearizable, invariants]
expect: pass
seeds: 1..3
