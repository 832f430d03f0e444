# Each node is isolated for a while, the last one until long after the last addition.
# Five seconds after the last partition, all nodes must return the correct sum.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..100ms}
workload: {kind: counter, rate: 5/s, operations: 75, final_reads: all}
time: {run: 25s, recover: 10s}
faults:
  - {at: 500ms, partition: [[n1], [n2, n3]], for: 1s}
  - {at: 2s, partition: [[n2], [n1, n3]], for: 1s}
  - {at: 3500ms, partition: [[n3], [n1, n2]], for: 21500ms}
check: [{counter: {model: eventual}}]
limits: {events: 60000}
seeds: 1..2
