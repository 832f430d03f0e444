# All three nodes crash at once. After restarting, they must still have the written values.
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
  - {perform: write x = 1, client: c1, through: n1}
  - {perform: write x = 2, client: c1, through: n1}
  - {wait: 200ms}
  - {kill: n1, id: n1_down}
  - {kill: n2, id: n2_down}
  - {kill: n3, id: n3_down}
  - {wait: 100ms}
  - {end: n1_down}
  - {end: n2_down}
  - {end: n3_down}
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_waits}
  - {pause: n3, clocks: freeze, id: n3_waits}
  - {wait: 320ms}
  - {end: n2_waits}
  - {end: n3_waits}
  - {wait: 100ms}
  - {perform: read x, client: c1, through: n1, result: 2}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
