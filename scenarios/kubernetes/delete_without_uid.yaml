# A kubelet's delayed deletion removes the next pod of the same name.
sim: 1
scenario: delete_without_uid
nodes:
  count: 3
  run: kubernetes
  variant: delete_without_uid
  settings: {replicas: 1, stop_time: 500ms}
clients: {count: 1, timeout: 3s}
time: {run: 5s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {hold: Delete, from: n1, nth: 1, id: late}
  - {perform: write x = 2}  # n1 retries, and x-0 moves to n2
  - {operator: rollout_status, name: x}
  - {end: late}
  - {wait: 500ms}
check: [invariants]
expect: {violation: pod-runs-at-most-once}
seeds: 1..5
