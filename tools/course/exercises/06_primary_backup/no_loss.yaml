# n1 acknowledges a write and crashes. n2 must have the write.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 500ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c1, through: n1}
  - {crash: n1}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: any}
check:
  - linearizable
evidence: {operations: optional}  # A correct solution may refuse the reads.
