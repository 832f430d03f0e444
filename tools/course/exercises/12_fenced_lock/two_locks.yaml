# The lock y is granted several times while c1 holds x. The token of c1 stays valid.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1, through: n1}
  - {perform: write x = 1, client: c1, through: n2}
  - {perform: acquire y, client: c2, through: n1}
  - {perform: release y, client: c2, through: n1}
  - {perform: acquire y, client: c2, through: n1}
  - {perform: write y = 2, client: c2, through: n2}
  - {perform: write x = 3, client: c1, through: n2}
check:
  - mutex: {model: fenced-lock}
