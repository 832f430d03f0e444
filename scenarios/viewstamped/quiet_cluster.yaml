# The primary of view 1 orders all operations.
sim: 1
scenario: quiet_cluster
nodes: {count: 3, run: viewstamped}
clients: {count: 2, timeout: 2s}
time: {run: 6s}
steps:
  - {perform: write x = 1, client: c1}
  - {wait: 100ms}
  - {perform: cas x 1 -> 2}
  - {perform: cas x 1 -> 3, result: fail}
  - {perform: read x, result: 2}
check: [linearizable, invariants]
expect: pass
seeds: 1..5
