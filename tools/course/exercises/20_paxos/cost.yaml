# Five nodes, no faults, and no competition.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 10s, recover: 0s}
network: {latency: 10ms}
steps:
  - {wait: 50ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write y = 2, client: c1, through: n2}
  - {perform: write z = 3, client: c1, through: n3}
  - {perform: write k4 = 4, client: c1, through: n4}
  - {perform: read k5, client: c1, through: n5, result: nil}
check: [linearizable, {cost: {messages_per_op: 45, latency: {max: 100ms}}}]
seeds: 1..1
