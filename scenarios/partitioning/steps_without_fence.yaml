# A delayed step of a finished rebalance overwrites a newer value.
sim: 1
scenario: steps_without_fence
about: >-
  The first Acquire for n2 is delayed, and the controller sends another. The correct server
  recognizes the late one by its epoch.
nodes:
  count: 3
  run: partitioning
  variant: steps_without_fence
  settings: {scheme: range, sample_rows: 100}
clients: {count: 2, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {perform: write x = 1, client: c1, through: router1}
  - {hold: Acquire, to: n2, nth: 1, id: late}
  - {operator: remove_node, node: n3}
  - {perform: write x = 2, client: c1}
  - {end: late}
  - {wait: 100ms}
  - {perform: read x, client: c2}
check: [linearizable]
expect: {violation: linearizable}
seeds: 1..3
