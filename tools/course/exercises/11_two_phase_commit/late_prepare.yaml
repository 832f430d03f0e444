# A prepare reaches n3 after its transaction has been aborted. n3 must not hold the lock forever.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 50ms}
  - {hold: prepare, from: n1, to: n3, nth: all, id: detour}
  - {perform: [append y 1, append z 1], client: c1, through: n1, result: any}
  - {wait: 300ms}
  - {end: detour}
  - {wait: 1s}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
