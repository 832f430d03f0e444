# n3 votes no because another transaction is still in progress there. The transaction must have no effect on any node.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
network: {fifo: true}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {slow: 30ms, link: n2>n1, id: detour}
  - {begin: [append y 1, append z 1], client: c1, through: n1}
  - {wait: 10ms}
  - {begin: [append x 2, append z 2], client: c2, through: n3}
  - {await: c2, result: any}
  - {end: detour}
  - {await: c1, result: any}
  - {wait: 300ms}
  - {perform: [read x, read z], client: c2, through: n3}
check:
  - strict-serializable
