# n2 is partitioned from n1 and n3. Clients send requests to all three nodes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 6s, recover: 0s}
faults:
  - {at: 1s, partition: [[n1, n3], [n2]]}
check:
  - linearizable
  - available: {at_least: 70%}
seeds: 1..3
