# No client sends a request for three seconds. Both nodes must keep their roles, so that n2 can still take over.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 7s, recover: 0s}
steps:
  - {wait: 3s}
  - {perform: read x, client: c1, through: n1, result: nil}
  - {perform: write y = 3, client: c1, through: n1}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: cas x 1 -> 2, client: c1, through: n1}
  - {perform: cas x 1 -> 5, client: c1, through: n1, result: fail}
  - {crash: n1}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: 2}
  - {perform: read y, client: c2, through: n2, result: 3}
  - {perform: cas x 2 -> 4, client: c2, through: n2}
check:
  - linearizable
