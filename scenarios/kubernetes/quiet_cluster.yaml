# A StatefulSet is created, scaled, updated and deleted without faults.
sim: 1
scenario: quiet_cluster
nodes: {count: 3, run: kubernetes}
clients: {count: 1, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {operator: scale, name: x, replicas: 3}
  - {operator: rollout_status, name: x}
  - {perform: write x = 2}
  - {operator: rollout_status, name: x}
  - {operator: scale, name: x, replicas: 1}
  - {operator: rollout_status, name: x}
  - {perform: delete x}
  - {operator: rollout_status, name: x, result: fail}
check: [invariants]
expect: pass
seeds: 1..5
