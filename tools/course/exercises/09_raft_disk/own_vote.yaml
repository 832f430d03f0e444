# n1 and n3 are candidates in the same term. n1 crashes, restarts, and receives n3's vote request.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 1, timeout: 100ms}
workload: {kind: register, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 10ms}
  - {hold: RequestVote, nth: all, id: requests}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {wait: 295ms}
  - {kill: n1, for: 1ms}
  - {wait: 5ms}
  - {end: requests}
  - {end: n2_sleeps}
  - {wait: 1500ms}
  - {perform: write x = 1, client: c1, through: n1, result: any}
  - {perform: write x = 2, client: c1, through: n2, result: any}
  - {perform: write x = 3, client: c1, through: n3, result: any}
  - {perform: read x, client: c1, through: n1, result: any}
  - {perform: read x, client: c1, through: n2, result: any}
  - {perform: read x, client: c1, through: n3, result: any}
check:
  - linearizable
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
