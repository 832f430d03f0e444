# Nodes crash and restart, sometimes all at once, and the network is partitioned.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 8s, recover: 0s}
faults:
  - {every: 500ms..1500ms, random: [kill, partition, isolate], for: 100ms..1s, max_down: all}
check:
  - linearizable
  - available: {at_least: 20%}
seeds: 1..4
