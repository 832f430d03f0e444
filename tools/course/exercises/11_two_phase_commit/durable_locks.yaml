# n3 votes yes, crashes and restarts, and cannot learn that the transaction committed. Its list must still be locked.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: commit, from: n1, to: n3, nth: all}
  - {perform: [append y 1, append z 1], client: c1, through: n1}
  - {loss: 100%, link: n1>n3}
  - {kill: n3, for: 20ms}
  - {wait: 50ms}
  - {perform: [read y, read z], client: c2, through: n2, result: any}
check:
  - strict-serializable
evidence: {operations: optional}  # A correct solution may refuse the reads.
