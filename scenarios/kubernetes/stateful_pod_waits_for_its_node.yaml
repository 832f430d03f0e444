# A StatefulSet does not replace the pod of an unreachable node.
sim: 1
scenario: stateful_pod_waits_for_its_node
about: >-
  The pod is evicted, but remains as terminating until its kubelet confirms that it has stopped.
nodes: {count: 3, run: kubernetes, settings: {replicas: 1}}
clients: {count: 1, timeout: 3s}
time: {run: 14s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {isolate: n1, id: cut}
  - {wait: 4s}
  - {operator: rollout_status, name: x, result: fail}
  - {end: cut}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: pass
seeds: 1..5
