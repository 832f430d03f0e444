# If all workers are unreachable, their pods are not evicted.
sim: 1
scenario: no_eviction_without_ready_nodes
nodes: {count: 3, run: kubernetes, settings: {kind: replica_set}}
clients: {count: 1, timeout: 3s}
time: {run: 8s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {partition: [[n1, n2, n3], [api1, api2]]}
  - {wait: 5s}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: pass
seeds: 1..5
