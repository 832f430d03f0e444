# The leader n1 is isolated, and the other nodes elect a new leader. After the partition heals, n1 must step down.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 300ms}
workload: {kind: unique-ids, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1}
  - {isolate: n1, id: cut}
  - {wait: 2s}
  - {end: cut}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1, result: fail}
check:
  - unique-ids
seeds: 1..2
