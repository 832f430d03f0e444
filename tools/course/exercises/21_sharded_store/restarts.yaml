# All nodes crash in the middle of a move, and again after it.
sim: 1
nodes:
  ids: [red1, blue1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 6s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {one_way: {from: [red1], to: [blue1]}, id: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 600ms}
  - {crash: all, for: 10ms}
  - {wait: 100ms}
  - {end: cut}
  - {perform: cas x 1 -> 3, client: c1, through: blue1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "red", "red"]}'}
  - {wait: 1100ms}
  - {perform: cas y 2 -> 4, client: c1, through: red1}
  - {crash: all, for: 10ms}
  - {wait: 500ms}
  - {isolate: blue1}
  - {perform: read x, client: c1, through: red1, result: 3}
  - {perform: read y, client: c1, through: blue1, result: 4}
check: [linearizable]
seeds: 1..1
