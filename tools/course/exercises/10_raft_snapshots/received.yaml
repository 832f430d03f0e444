# n3 is down for a while and receives a snapshot after restarting. Then it becomes leader and must have all values.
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
  - {kill: n3, id: n3_down}
  - {wait: 1s}
  - {end: n3_down}
  - {wait: 200ms}
  - {kill: n1}
  - {pause: n2, clocks: freeze, id: n2_sleeps_again}
  - {wait: 320ms}
  - {end: n2_sleeps_again}
  - {wait: 100ms}
  - {perform: read k4, client: c1, through: n3, result: 7}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
