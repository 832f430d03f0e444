# n1 is cut off, and n2 takes over. Then n1 can reach n2 again, but not n3, so it learns of the decision only later.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {wait: 300ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n1, id: cut}
  - {wait: 2s}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: write y = 2, client: c2, through: n2}
  - {loss: 100%, link: n3>n1, id: uninformed}
  - {end: cut}
  - {wait: 300ms}
  - {perform: read x, client: c1, through: n1, result: any}
  - {perform: write x = 3, client: c1, through: n1, result: any}
  - {begin: write x = 4, client: c1, through: n1}
  - {wait: 10ms}
  - {end: uninformed}
  - {await: c1, result: any}
  - {perform: read x, client: c2, through: n2}
  - {perform: read y, client: c2, through: n2}
check:
  - linearizable
