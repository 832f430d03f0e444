# n3 misses two writes and receives a third. Then it becomes leader and must have all three.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
network: {fifo: true}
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
  - {drop: AppendEntries, to: n3, nth: all, id: missed}
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c1, through: n1}
  - {isolate: n1, id: cut}
  - {end: missed}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {wait: 100ms}
  - {perform: write y = 3, client: c2, through: n2}
  - {wait: 100ms}
  - {end: cut}
  - {wait: 100ms}
  - {crash: n2}
  - {pause: n1, clocks: freeze, id: n1_sleeps_again}
  - {wait: 320ms}
  - {end: n1_sleeps_again}
  - {wait: 100ms}
  - {perform: read x, client: c2, through: n3, result: 2}
  - {perform: read y, client: c2, through: n3, result: 3}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
