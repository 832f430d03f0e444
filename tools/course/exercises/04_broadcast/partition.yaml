# The network is partitioned, and later partitioned differently. Five seconds after the last partition, all nodes must agree.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 1s}
network: {latency: 5ms..100ms}
workload: {kind: broadcast, rate: 4/s, mix: {read: 0%, add: 100%}, final_reads: all}
time: {run: 5s, recover: 10s}
faults:
  - {at: 1s, partition: [[n1, n2], [n3, n4, n5]], for: 1500ms}
  - {at: 3s, partition: [[n1, n3, n5], [n2, n4]], for: 2s}
check: [set-full, convergence]
limits: {events: 50000}
seeds: 1..3
