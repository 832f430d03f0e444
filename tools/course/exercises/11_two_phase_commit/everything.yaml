# Nodes crash and restart, and the network is partitioned.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
workload: {kind: list-append, rate: 10/s, keys: 6}
time: {run: 8s, recover: 0s}
faults:
  - {every: 500ms..1500ms, random: [kill, partition, isolate, slow], for: 100ms..1s, max_down: all}
check:
  - strict-serializable
  - available: {at_least: 20%}
seeds: 1..2
