# A series of different network partitions, and process pauses.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 4, timeout: 500ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 8s, recover: 0s}
faults:
  - {every: 500ms..1500ms, random: [partition, isolate, one_way, slow, pause], for: 300ms..1s}
check:
  - linearizable
  - available: {at_least: 30%}
seeds: 1..4
