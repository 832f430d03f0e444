# A transaction spans n2 and n3 while n3 is isolated. After the partition heals, the transaction must have had no effect on n2.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {isolate: n3, id: cut}
  - {perform: [append y 1, append z 1], client: c1, through: n1, result: fail}
  - {wait: 300ms}
  - {end: cut}
  - {wait: 300ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
