# n1 is isolated with three unreplicated writes. n2 becomes leader and performs one write. Then n2 crashes and n1 rejoins.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
network: {fifo: true}
workload: {kind: register, operations: 0}
time: {run: 7s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {isolate: n1, id: cut}
  - {begin: write y = 1, client: c1, through: n1}
  - {begin: write y = 2, client: c3, through: n1}
  - {begin: write y = 3, client: c4, through: n1}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {wait: 100ms}
  - {perform: write x = 4, client: c2, through: n2}
  - {crash: n2}
  - {end: cut}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again2}
  - {wait: 320ms}
  - {end: n3_sleeps_again2}
  - {wait: 4s}
  - {perform: read x, client: c2, through: n1, result: any}
  - {perform: read x, client: c2, through: n3, result: 4}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
