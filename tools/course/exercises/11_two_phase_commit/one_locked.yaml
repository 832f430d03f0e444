# n3 stores z and k6. z is locked by a transaction whose commit is delayed. A second transaction uses both lists.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {hold: commit, from: n1, to: n3, nth: all, id: detour}
  - {perform: [append y 1, append z 1], client: c1, through: n1}
  - {wait: 10ms}
  - {perform: [append k6 1, read z], client: c2, through: n2, result: any}
  - {end: detour}
check:
  - strict-serializable
evidence: {operations: optional}  # A correct solution may refuse the reads.
