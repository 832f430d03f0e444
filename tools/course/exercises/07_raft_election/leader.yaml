# n2 and n3 start slightly late, so n1 is the first candidate. It must not lead until it has their votes.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 300ms}
workload: {kind: unique-ids, operations: 0}
time: {run: 1s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 240ms}
  - {perform: generate x, client: c1, through: n1, result: fail}
  - {wait: 10ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1}
check:
  - unique-ids
seeds: 1..2
