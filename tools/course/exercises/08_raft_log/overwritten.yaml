# n1 is isolated with an unreplicated write. n2 becomes leader and writes a different entry at that index. Then n1 becomes leader again.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 3s}
network: {fifo: true}
workload: {kind: register, operations: 0}
time: {run: 5s, recover: 0s}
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
  - {perform: write y = 2, client: c2, through: n2}
  - {end: cut}
  - {wait: 200ms}
  - {crash: n2}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again2}
  - {wait: 320ms}
  - {end: n3_sleeps_again2}
  - {wait: 100ms}
  - {perform: read y, client: c2, through: n1, result: 2}
  - {perform: read x, client: c2, through: n1}
  - {await: c1, result: any}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
