# The copy of the first write is delayed and reaches n2 after the copy of the second. Then n1 crashes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 520ms}
  - {slow: 50ms, link: n1>n2, id: detour}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 5ms}
  - {end: detour}
  - {perform: write x = 2, client: c2, through: n1}
  - {wait: 5ms}
  - {perform: read x, client: c2, through: n1, result: 2}
  - {wait: 40ms}
  - {crash: n1}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: any}
check:
  - linearizable
seeds: 1..2
