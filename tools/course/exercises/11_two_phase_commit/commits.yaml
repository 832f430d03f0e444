# No faults. Transactions commit on one, two and three shards, and read their own appends.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {perform: [append x 1, append y 1, append z 1], client: c1, through: n1}
  - {wait: 30ms}
  - {perform: [read y, append y 2, read y, append y 3], client: c2, through: n3}
  - {wait: 50ms}
  - {perform: [append x 2, read z, append k4 1], client: c2, through: n2}
  - {wait: 50ms}
  - {perform: [read x, read y, read z, read k4], client: c1, through: n1}
check:
  - strict-serializable
