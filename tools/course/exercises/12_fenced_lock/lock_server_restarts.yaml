# The lock server n1 crashes between two grants. The file server n2 has seen the token of the first grant.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 2, timeout: 500ms}
workload: {kind: lock, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 100ms}
  - {perform: acquire x, client: c1, through: n1}
  - {perform: release x, client: c1, through: n1}
  - {perform: acquire x, client: c1, through: n1}
  - {perform: write x = 1, client: c1, through: n2}
  - {perform: release x, client: c1, through: n1}
  - {crash: n1, for: 10ms}
  - {wait: 100ms}
  - {perform: acquire x, client: c2, through: n1}
  - {perform: write x = 2, client: c2, through: n2, result: any}
check:
  - mutex: {model: fenced-lock}
