# There are no faults, and one request at a time.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 2, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 15s, recover: 0s}
steps:
  - {wait: 50ms}
  - {perform: read x, client: c1, through: n3, result: nil}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: read x, client: c1, through: n2, result: 1}
  - {perform: write x = 2, client: c1, through: n3, result: fail}
  - {perform: write x = 3, client: c1, through: n1, result: fail}
  - {perform: read y, client: c1, through: n1, result: nil}
  - {perform: write y = 4, client: c1, through: n2}
  - {perform: read y, client: c1, through: n1, result: 4}
  - {perform: read x, client: c1, through: n3, result: 1}
check: [linearizable, invariants]
seeds: 1..1
