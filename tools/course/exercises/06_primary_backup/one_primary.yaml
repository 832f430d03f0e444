# No faults. n1 serves its clients, and n2 and n3 reject requests.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 2s, recover: 0s}
check:
  - linearizable
  - available: {at_least: 90%}
seeds: 1..2
