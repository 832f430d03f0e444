# The network is partitioned in a series of different ways, and heals again.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 10s, recover: 0s}
faults:
  - {every: 1s..2s, random: [partition, isolate, one_way, slow], for: 300ms..2s}
check:
  - linearizable
seeds: 1..2
