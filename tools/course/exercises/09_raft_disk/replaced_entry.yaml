# n1 has an unacknowledged entry, which n2 overwrites. Then both crash, and only n1 restarts.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 300ms}
workload: {kind: register, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {isolate: n1, id: cut}
  - {begin: write x = 1, client: c1, through: n1}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {wait: 100ms}
  - {end: cut}
  - {wait: 100ms}
  - {drop: AppendEntries, to: n3, nth: all, id: missed}
  - {perform: write y = 2, client: c2, through: n2}
  - {kill: n2}
  - {kill: n1, for: 10ms}
  - {end: missed}
  - {wait: 1500ms}
  - {perform: read y, client: c2, through: n1, result: any}
  - {perform: read y, client: c2, through: n3, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
