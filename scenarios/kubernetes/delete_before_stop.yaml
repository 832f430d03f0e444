# A pod's successor starts while its container is still stopping.
sim: 1
scenario: delete_before_stop
nodes:
  count: 3
  run: kubernetes
  variant: delete_before_stop
  settings: {replicas: 1, stop_time: 500ms}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {perform: write x = 2}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: {violation: pod-runs-at-most-once}
seeds: 1..5
