# The leader n1 receives a write while it can reach only its client. Then n2 becomes leader.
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
  - {isolate: n1}
  - {begin: write x = 1, client: c1, through: n1}
  - {pause: n3, clocks: freeze, id: n3_sleeps_again}
  - {wait: 320ms}
  - {end: n3_sleeps_again}
  - {wait: 100ms}
  - {await: c1, result: any}
  - {perform: read x, client: c2, through: n2}
check:
  - linearizable
limits: {events: 100000}
seeds: 1..2
