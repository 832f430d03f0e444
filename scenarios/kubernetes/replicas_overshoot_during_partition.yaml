# A ReplicaSet replaces the pod of a partitioned node, which keeps running it.
sim: 1
scenario: replicas_overshoot_during_partition
about: >-
  Four containers run until the partition heals. A ReplicaSet does not limit the number of running
  pods.
nodes: {count: 3, run: kubernetes, settings: {kind: replica_set, replicas: 3}}
clients: {count: 1, timeout: 3s}
time: {run: 7s, recover: 1s}
steps:
  - {wait: 1500ms}  # all nodes register
  - {perform: write x = 1}
  - {operator: rollout_status, name: x}
  - {isolate: n1, id: cut}
  - {wait: 4s}
  - {operator: rollout_status, name: x}
  - {end: cut}
check: [invariants]
expect: pass
seeds: 1..5
