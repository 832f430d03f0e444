# No prepare arrives for more than a second. The write must still succeed.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 1, timeout: 3s}
workload: {kind: write-once, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 50ms}
  - {drop: prepare, nth: all, id: outage}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 1300ms}
  - {end: outage}
  - {await: c1}
  - {perform: read x, client: c1, through: n1, result: any}
check: [linearizable]
evidence: {operations: optional}  # A correct solution may refuse the reads.
