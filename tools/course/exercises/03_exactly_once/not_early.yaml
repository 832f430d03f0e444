# n1 needs only the keeper to add. Then it cannot reach the keeper. If it acknowledges the addition anyway, a read through n2 misses it.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 2s}
workload: {kind: counter, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {wait: 100ms}
  - {isolate: n2, id: alone}
  - {perform: add x 1, client: c1, through: n1}
  - {end: alone}
  - {loss: 100%, link: n1>n3, id: cut}
  - {perform: add x 2, client: c1, through: n1, result: any}
  - {perform: read x, client: c2, through: n2}
  - {end: cut}
  - {wait: 1s}
  - {perform: read x, client: c2, through: n2, result: 3}
check:
  - counter
