# n1 restarts while n2 is prepared for a transaction that it never decided. Its next transaction commits on n1 alone.
# All of this happens twice. n2 must not mistake the new outcome for the old one.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: list-append, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: prepare, from: n1, to: n3, nth: all, id: lost1}
  - {begin: [append y 1, append z 1], client: c1, through: n1}
  - {wait: 20ms}
  - {isolate: n2, id: cut1}
  - {kill: n1, for: 50ms}
  - {end: lost1}
  - {await: c1, result: any}
  - {perform: [append x 1], client: c1, through: n1}
  - {end: cut1}
  - {wait: 1s}
  - {perform: [read y, read z], client: c2, through: n2, result: [nil, nil]}
  - {kill: n1, for: 50ms}
  - {wait: 300ms}
  - {drop: prepare, from: n1, to: n3, nth: all, id: lost2}
  - {begin: [append y 2, append z 2], client: c1, through: n1}
  - {wait: 20ms}
  - {isolate: n2, id: cut2}
  - {kill: n1, for: 50ms}
  - {end: lost2}
  - {await: c1, result: any}
  - {perform: [append x 2], client: c1, through: n1}
  - {end: cut2}
  - {wait: 1s}
  - {perform: [read y, read z], client: c2, through: n2, result: [nil, nil]}
check:
  - strict-serializable
