# All nodes crash a few requests after the last snapshot. Each request must take effect once.
# This happens twice, because a snapshot may fall among those requests by chance.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 500ms}
workload: {kind: register, operations: 100, rate: 100/s}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: write k4 = 1, client: c1, through: n1}
  - {perform: write k5 = 1, client: c1, through: n1}
  - {wait: 1s}
  - {perform: cas k4 2 -> 3, client: c1, through: n1, result: fail}
  - {perform: cas k4 1 -> 2, client: c1, through: n1}
  - {perform: read k4, client: c1, through: n1, result: 2}
  - {wait: 100ms}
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
  - {perform: read k4, client: c1, through: n1, result: 2}
  - {perform: cas k5 2 -> 3, client: c1, through: n1, result: fail}
  - {perform: cas k5 1 -> 2, client: c1, through: n1}
  - {perform: read k5, client: c1, through: n1, result: 2}
  - {wait: 100ms}
  - {kill: n1, id: n1_down_again}
  - {kill: n2, id: n2_down_again}
  - {kill: n3, id: n3_down_again}
  - {wait: 100ms}
  - {end: n1_down_again}
  - {end: n2_down_again}
  - {end: n3_down_again}
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_waits_again}
  - {pause: n3, clocks: freeze, id: n3_waits_again}
  - {wait: 320ms}
  - {end: n2_waits_again}
  - {end: n3_waits_again}
  - {wait: 100ms}
  - {perform: read k5, client: c1, through: n1, result: 2}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
