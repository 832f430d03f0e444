# n1 is partitioned from n2 and n3. Clients send requests to all three nodes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 6s, recover: 0s}
faults:
  - {at: 1s, partition: [[n1], [n2, n3]]}
check:
  - linearizable
  - available: {at_least: 70%}
seeds: 1..3
