# n1 is cut off, and n2 takes over and writes x = 2. n1 still has x = 1, but must not refuse a cas that expects 2.
# Nor may it report that y, which only n2 has, does not exist.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
steps:
  - {wait: 300ms}
  - {perform: write x = 1, client: c1, through: n1}
  - {isolate: n1}
  - {wait: 2s}
  - {perform: write x = 2, client: c2, through: n2}
  - {perform: cas x 2 -> 3, client: c1, through: n1, result: any}
  - {perform: read x, client: c2, through: n2, result: 2}
  - {perform: write y = 4, client: c2, through: n2}
  - {perform: read y, client: c1, through: n1, result: any}
  - {perform: cas y 4 -> 5, client: c1, through: n1, result: any}
check:
  - linearizable
