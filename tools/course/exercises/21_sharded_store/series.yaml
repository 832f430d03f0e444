# Green is cut off while four configurations are added. Shards are swapped, and pass through green.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 8s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {perform: write k4 = 4, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "red", "blue"]}'}
  - {wait: 1100ms}
  - {isolate: green1, id: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "green", "blue"]}'}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["green", "red", "blue", "blue"]}'}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["green", "red", "blue", "blue"]}'}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "green", "blue", "red"]}'}
  - {wait: 500ms}
  - {end: cut}
  - {wait: 4s}
  - {isolate: red1}
  - {isolate: blue1}
  - {isolate: green1}
  - {perform: read x, client: c1, through: red1, result: 1}
  - {perform: read y, client: c1, through: green1, result: 2}
  - {perform: read z, client: c1, through: blue1, result: 3}
  - {perform: read k4, client: c1, through: red1, result: 4}
check: [linearizable]
seeds: 1..1
