# Blue's first messages about a move reach red four seconds late, when red is handing over the same shard again.
sim: 1
nodes:
  ids: [red1, blue1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {until: {delivered: all, from: red1, to: blue1}}
  - {slow: 4s, link: blue1>red1, id: slow}
  - {wait: 600ms}
  - {end: slow}
  - {wait: 1100ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "red", "red", "red"]}'}
  - {wait: 1100ms}
  - {perform: write x = 2, client: c1, through: red1}
  - {one_way: {from: [red1], to: [blue1]}, id: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 2s}
  - {end: cut}
  - {wait: 1100ms}
  - {isolate: blue1}
  - {perform: read x, client: c1, through: blue1, result: 2}
check: [linearizable]
seeds: 1..1
