# n3 votes yes, and is isolated for a second before it learns that the transaction committed.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: commit, from: n1, to: n3, nth: all, id: lost}
  - {perform: [append y 1, append z 1], client: c1, through: n1}
  - {isolate: n3, id: cut}
  - {end: lost}
  - {wait: 1s}
  - {end: cut}
  - {wait: 500ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
