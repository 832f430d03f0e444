# n2 receives the first write, but its acknowledgement is delayed. It never receives the second write. Then n1 crashes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 500ms}
  - {hold: all, from: n2, to: n1, nth: all, id: delayed}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 120ms}
  - {loss: 100%, link: n1>n2}
  - {begin: write y = 2, client: c2, through: n1}
  - {wait: 10ms}
  - {end: delayed}
  - {wait: 20ms}
  - {crash: n1}
  - {await: c1, result: any}
  - {await: c2, result: any}
  - {wait: 2s}
  - {perform: read x, client: c2, through: n2, result: any}
  - {perform: read y, client: c2, through: n2, result: any}
check:
  - linearizable
evidence: {operations: optional}  # A correct solution may refuse the reads.
