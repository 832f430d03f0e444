# n1 is cut off from the other nodes, and must still serve its client. Five seconds after the network heals, all agree.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: counter, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {wait: 100ms}
  - {isolate: n1, id: cut}
  - {perform: add x 2, client: c1, through: n1}
  - {perform: add x 3, client: c2, through: n2}
  - {perform: add x 0, client: c2, through: n3}
  - {perform: read x, client: c1, through: n1}
  - {end: cut}
  - {wait: 5s}
  - {perform: read x, client: c1, through: n1, result: 5}
  - {perform: read x, client: c2, through: n2, result: 5}
check:
  - available: {at_least: 0%}
evidence: {faults: optional}  # A correct solution need not gossip during the cut.
