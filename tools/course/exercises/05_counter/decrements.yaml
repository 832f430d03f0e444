# Clients also subtract, while the network is partitioned.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..300ms}
workload: {kind: counter, rate: 5/s, subtract_max: 5, final_reads: all}
time: {run: 4s, recover: 10s}
steps:
  - {perform: add x -3, client: c2, through: n2}  # A refusal would keep the sum right.
faults:
  - {at: 1s, partition: [[n1], [n2, n3]], for: 2s}
check: [{counter: {model: eventual}}]
limits: {events: 20000}
seeds: 1..2
