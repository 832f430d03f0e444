# n2 has received a transaction's commit message and n3 has not. No client may observe a partial transaction.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 50ms}
  - {hold: commit, from: n1, to: n3, nth: all, id: detour}
  - {perform: [append y 1, append z 1], client: c1, through: n1}
  - {wait: 10ms}
  - {perform: [read y, read z], client: c2, through: n2, result: any}
  - {wait: 10ms}
  - {perform: [read y, read z], client: c2, through: n2, result: any}
  - {end: detour}
  - {wait: 100ms}
  - {perform: [read y, read z], client: c2, through: n2, result: any}
check:
  - strict-serializable
evidence: {operations: optional}  # A correct solution may refuse the reads.
