# All nodes crash after a commit, and again after a second commit.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 50ms}
  - {perform: [append x 1, append y 1, append z 1], client: c1, through: n1}
  - {wait: 300ms}
  - {kill: all, for: 50ms}
  - {wait: 500ms}
  - {perform: [append x 2, append y 2, read z], client: c1, through: n1}
  - {wait: 300ms}
  - {kill: all, for: 50ms}
  - {wait: 500ms}
  - {perform: [read x, read y, read z], client: c2, through: n2}
check:
  - strict-serializable
