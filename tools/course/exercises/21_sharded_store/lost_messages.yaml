# First the shard is lost on its way. Then the confirmations are lost until blue is in a later configuration.
sim: 1
nodes:
  ids: [red1, blue1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 4s}
workload: {kind: register, operations: 0}
time: {run: 12s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {one_way: {from: [red1], to: [blue1]}, id: shard}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 700ms}
  - {end: shard}
  - {wait: 1100ms}
  - {perform: cas x 1 -> 4, client: c1, through: blue1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}'}
  - {until: {delivered: all, from: red1, to: blue1}}
  - {one_way: {from: [blue1], to: [red1]}, id: confirmation}
  - {wait: 500ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}'}
  - {wait: 500ms}
  - {end: confirmation}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "blue", "red"]}'}
  - {wait: 2s}
  - {isolate: blue1}
  - {perform: read x, client: c1, through: blue1, result: 4}
  - {perform: read y, client: c1, through: blue1, result: 2}
  - {perform: read z, client: c1, through: blue1, result: 3}
  # The controller never learns that its request has taken effect.
  - {one_way: {from: [red1], to: [controller]}, id: response}
  - {perform: write k4 = 5, client: c1, through: controller, result: any}
  - {perform: read k4, client: c1, through: red1, result: 5}
check: [linearizable]
seeds: 1..1
