# n3's vote is delayed. n2 has already voted yes, and may ask for the outcome before there is a decision.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {slow: 140ms, link: n3>n1, id: detour}
  - {perform: [append y 1, append z 1], client: c1, through: n1, result: any}
  - {end: detour}
  - {wait: 500ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
