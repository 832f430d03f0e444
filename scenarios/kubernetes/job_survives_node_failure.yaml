# A job reaches its completions although a worker dies with some of its pods.
sim: 1
scenario: job_survives_node_failure
about: >-
  The node controller notices the missing heartbeats and evicts the pods. The job controller
  replaces them, and the scheduler binds the new pods to the other nodes. See Raptis, Distributed
  Systems for Practitioners, the case study on Kubernetes.
nodes: {count: 3, run: kubernetes, settings: {kind: job, replicas: 6}}
clients: {count: 1, timeout: 3s}
time: {run: 8s, recover: 1s}
steps:
  - {wait: 1500ms}
  - {perform: write x = 1}
  - {wait: 200ms}
  - {crash: n1}
  - {wait: 2s}
  - {operator: rollout_status, name: x}
check: [invariants]
expect: pass
seeds: 1..5
