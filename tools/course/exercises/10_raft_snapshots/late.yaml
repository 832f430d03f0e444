# n3 receives a snapshot twice. The duplicate arrives after n3 has acknowledged newer entries. Then n1 crashes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 500ms}
workload: {kind: register, operations: 200, rate: 100/s}
time: {run: 5s, recover: 0s}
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
  - {hold: InstallSnapshot, from: n1, to: n3, nth: 1, id: detour}
  - {end: n3_down}
  - {wait: 1200ms}
  - {drop: AppendEntries, from: n1, to: n2, nth: all, id: missed}
  - {perform: write k4 = 8, client: c1, through: n1}
  - {end: detour}
  - {wait: 2ms}
  - {kill: n1}
  - {end: missed}
  - {wait: 1s}
  - {begin: read k4, client: c1, through: n2}
  - {await: c1, result: any}
  - {begin: read k4, client: c1, through: n3}
  - {await: c1, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
