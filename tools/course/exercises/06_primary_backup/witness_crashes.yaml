# n3 crashes permanently. n1 and n2 do not need it while they can reach each other.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 500ms}
  - {crash: n3}
  - {wait: 2s}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c1, through: n1, result: 1}
check:
  - linearizable
