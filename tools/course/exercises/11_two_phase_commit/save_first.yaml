# n3 crashes just as it sends its vote, and n1 just as it sends its first commit.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 4s, recover: 0s}
faults:
  - {at: {sent: all, from: n3, after: 100ms}, kill: n3, for: 50ms}
  - {at: {sent: commit, from: n1, after: 1300ms}, kill: n1, for: 50ms}
steps:
  - {wait: 100ms}
  - {perform: [append y 1, append z 1], client: c1, through: n1, result: any}
  - {wait: 1s}
  - {perform: [read y, read z], client: c2, through: n2}
  - {wait: 300ms}
  - {drop: commit, from: n1, to: n3, nth: all, id: lost}
  - {perform: [append y 2, append z 2], client: c1, through: n1, result: any}
  - {end: lost}
  - {wait: 1s}
  - {perform: [append z 3], client: c2, through: n2}
  - {wait: 100ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
