# Shards move twice. In the end, each key must be stored by its owner and by no other node.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none, properties: shards}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 3s, recover: 100ms}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {perform: write k4 = 4, client: c1, through: red1}
  - {perform: write k5 = 5, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "green", "red", "blue"]}'}
  - {wait: 1100ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["green", "blue", "red", "blue"]}'}
  - {wait: 1100ms}
check: [linearizable, invariants]
seeds: 1..1
