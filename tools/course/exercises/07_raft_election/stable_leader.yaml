# n2 and n3 start slightly late, so n1 is the first leader. Without faults, it must still be leader two seconds later.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 1, timeout: 300ms}
workload: {kind: unique-ids, operations: 0}
time: {run: 3s, recover: 0s}
steps:
  - {wait: 10ms}
  - {pause: n2, clocks: freeze, id: n2_sleeps}
  - {pause: n3, clocks: freeze, id: n3_sleeps}
  - {wait: 250ms}
  - {end: n2_sleeps}
  - {end: n3_sleeps}
  - {wait: 100ms}
  - {perform: generate x, client: c1, through: n1}
  - {wait: 500ms}
  - {perform: generate x, client: c1, through: n1}
  - {wait: 500ms}
  - {perform: generate x, client: c1, through: n1}
  - {wait: 1s}
  - {perform: generate x, client: c1, through: n1}
check:
  - unique-ids
seeds: 1..3
