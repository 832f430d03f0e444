# n2 crashes permanently. n1 must continue without it.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 500ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {crash: n2}
  - {wait: 2s}
  - {perform: write x = 2, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: any}
check:
  - linearizable
evidence: {operations: optional}  # A correct solution may refuse the reads.
