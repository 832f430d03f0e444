# n1 and n3 are candidates in the same term. n2 crashes just as it votes for n1, restarts, and receives n3's vote request.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 100ms}
workload: {kind: register, operations: 0}
time: {run: 2s, recover: 0s}
faults:
  - {at: {sent: all, from: n2, after: 300ms}, kill: n2, for: 1ms}
steps:
  - {wait: 10ms}
  - {hold: RequestVote, nth: all, from: n1, id: n1_asks}
  - {hold: RequestVote, nth: all, from: n3, id: n3_asks}
  - {drop: AppendEntries, nth: all, from: n1, to: n3, id: n1_appends}
  - {drop: AppendEntries, nth: all, from: n3, to: n1, id: n3_appends}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {wait: 295ms}
  - {end: n2_sleeps}
  - {deliver: RequestVote, from: n1, to: n2, nth: all}
  - {wait: 5ms}
  - {end: n3_asks}
  - {wait: 5ms}
  - {begin: write x = 1, client: c1, through: n1}
  - {await: c1, result: any}
  - {begin: write y = 3, client: c2, through: n3}
  - {await: c2, result: any}
  - {begin: read y, client: c1, through: n1}
  - {await: c1, result: any}
  # With some seeds no leader has been elected yet, and a run without a successful operation is inconclusive.
  - {end: n1_asks}
  - {end: n1_appends}
  - {end: n3_appends}
  - {wait: 900ms}
  - {perform: write z = 1, client: c1, through: n1, result: any}
  - {perform: write z = 2, client: c1, through: n2, result: any}
  - {perform: write z = 3, client: c1, through: n3, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..4
evidence: {operations: optional}  # A correct solution may refuse the reads.
