# n1 and n2 have a write that n3 misses. n2 crashes just as it acknowledges the entry. The client gets its reply, n1 crashes permanently, and n2 restarts.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
workload: {kind: register, operations: 0}
time: {run: 3s, recover: 0s}
faults:
  - {at: {sent: all, from: n2, after: 400ms}, kill: n2, id: n2_down}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {drop: AppendEntries, to: n3, nth: all, id: missed}
  - {drop: AppendEntries, to: n2, nth: all, id: late}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 40ms}
  - {end: late}
  - {await: c1, result: any}
  - {kill: n1}
  - {end: n2_down}
  - {end: missed}
  - {wait: 1500ms}
  - {perform: read x, client: c1, through: n2, result: any}
  - {perform: read x, client: c2, through: n3, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
