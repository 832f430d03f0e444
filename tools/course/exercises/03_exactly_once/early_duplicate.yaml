# The client's request is duplicated while n1 cannot reach the keeper. n1 must not acknowledge the second copy either.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
workload: {kind: counter, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 100ms}
  - {loss: 100%, link: n1>n3, id: cut}
  - {duplicate: 100%, link: c1>n1}
  - {perform: add x 2, client: c1, through: n1, result: any}
  - {perform: read x, client: c2, through: n2}
  - {end: cut}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: 2}
check:
  - counter
