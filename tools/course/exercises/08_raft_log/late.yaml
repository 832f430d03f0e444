# n2 receives two writes, and then a delayed message that contains only the first. n1 crashes, and n2 becomes leader.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 500ms}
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
  - {drop: AppendEntries, to: n3, nth: all, id: missed}
  - {hold: AppendEntries, from: n1, to: n2, nth: 1, id: detour}
  - {begin: write x = 1, client: c1, through: n1}
  - {wait: 5ms}
  - {perform: write y = 2, client: c2, through: n1}
  - {await: c1}
  - {end: detour}
  - {wait: 1ms}
  - {crash: n1}
  - {end: missed}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {wait: 100ms}
  - {perform: read y, client: c2, through: n2, result: 2}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..3
