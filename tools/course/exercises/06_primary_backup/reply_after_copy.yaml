# n1 receives a write while it can reach only its client. Then it crashes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 500ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n1}
  - {begin: write x = 2, client: c1, through: n1}
  - {await: c1, result: any}
  - {crash: n1}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: any}
check:
  - linearizable
evidence: {operations: optional}  # A correct solution may refuse the reads.
