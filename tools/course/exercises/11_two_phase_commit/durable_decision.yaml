# n1 crashes after its decision has reached n2 but not n3.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: commit, from: n1, to: n3, nth: all, id: lost}
  - {perform: [append y 1, append z 1], client: c1, through: n1}
  - {wait: 5ms}
  - {kill: n1, for: 50ms}
  - {end: lost}
  - {wait: 700ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
