# The pod of a partitioned node is removed and replaced while it is still running.
sim: 1
scenario: eviction_by_force
nodes: {count: 3, run: kubernetes, variant: eviction_by_force, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 6s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {isolate: n1}
  - {wait: 4s}
check: [invariants]
expect: {violation: pod-runs-at-most-once}
seeds: 1..5
