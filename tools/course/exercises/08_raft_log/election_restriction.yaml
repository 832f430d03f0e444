# n3 misses a write. The leader n1 crashes, and n3 is the first candidate to replace it.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
network: {fifo: true}
workload: {kind: register, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: write z = 1, client: c2, through: n1}
  - {wait: 10ms}
  - {drop: AppendEntries, to: n3, nth: all, id: missed}
  - {perform: write x = 1, client: c1, through: n1}
  - {crash: n1}
  - {end: missed}
  - {pause: n2, clocks: freeze, id: n2_sleeps_again}
  - {wait: 320ms}
  - {end: n2_sleeps_again}
  - {wait: 100ms}
  - {wait: 1s}
  - {perform: read x, client: c1, through: n3, result: any}
  - {perform: read x, client: c2, through: n2, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
evidence: {operations: optional}  # A correct solution may refuse the reads.
