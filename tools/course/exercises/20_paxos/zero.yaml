# Zero is a value like any other.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 50ms}
  - {perform: write x = 0, client: c1, through: n1}
  - {perform: write x = 1, client: c1, through: n2, result: fail}
  - {perform: read x, client: c1, through: n3, result: 0}
check: [linearizable]
