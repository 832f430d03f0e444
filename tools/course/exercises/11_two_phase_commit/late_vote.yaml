# n3 votes yes, but the vote arrives after n1 has timed out. The transaction must stay aborted.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 250ms}
workload: {kind: list-append, operations: 0}
time: {run: 2s, recover: 0s}
steps:
  - {wait: 50ms}
  - {slow: 300ms, link: n3>n1, id: detour}
  - {hold: abort, from: n1, to: n2, nth: all, id: later}
  - {perform: [append y 1, append z 1], client: c1, through: n1, result: any}
  - {wait: 300ms}
  - {end: detour}
  - {end: later}
  - {wait: 500ms}
  - {perform: [read y, read z], client: c2, through: n2}
check:
  - strict-serializable
