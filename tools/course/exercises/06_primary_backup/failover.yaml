# n1 crashes permanently. Two seconds later, n2 must serve and n3 must not.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 500ms}
  - {crash: n1}
  - {wait: 2s}
  - {perform: write x = 1, client: c2, through: n2}
  - {perform: read x, client: c2, through: n2, result: any}
  - {perform: read x, client: c2, through: n3, result: any}
check:
  - linearizable
evidence: {operations: optional}  # A correct solution may refuse the reads.
