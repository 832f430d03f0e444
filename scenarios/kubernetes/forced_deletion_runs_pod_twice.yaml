# An operator deletes the pod of a partitioned node by force.
sim: 1
scenario: forced_deletion_runs_pod_twice
about: >-
  The protocol is unmodified. A forced deletion asserts that the pod has stopped, and here that is
  false.
nodes: {count: 3, run: kubernetes, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 3s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {isolate: n1}
  - {operator: delete_pod, name: x-0, force: true}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: {violation: pod-runs-at-most-once}
seeds: 1..5
