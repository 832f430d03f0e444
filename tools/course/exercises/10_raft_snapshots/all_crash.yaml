# All nodes crash when the earliest writes exist only in snapshots. After restarting, they must still have those writes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 500ms}
workload: {kind: register, operations: 100, rate: 100/s}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: write k4 = 7, client: c1, through: n1}
  - {wait: 1s}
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
  - {perform: read k4, client: c1, through: n1, result: 7}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
