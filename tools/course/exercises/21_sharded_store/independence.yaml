# Blue is unreachable. Red cannot send it shard 0 or receive shard 2 from it, but must serve shard 1 and receive shard 3.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 7s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {perform: write k4 = 4, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "red", "blue", "green"]}'}
  - {wait: 1100ms}
  - {isolate: blue1, id: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {perform: write y = 5, client: c1, through: red1}
  - {wait: 1100ms}
  - {perform: cas y 5 -> 6, client: c1, through: green1}
  - {perform: read k4, client: c1, through: red1, result: 4}
  - {end: cut}
  - {wait: 1100ms}
  - {perform: read x, client: c1, through: red1, result: 1}
  - {perform: read z, client: c1, through: blue1, result: 3}
  # Now red must send shard 3 to green, although shard 1 cannot leave.
  - {isolate: blue1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "green"]}'}
  - {wait: 1100ms}
  - {perform: read z, client: c1, through: red1, result: 3}
  - {isolate: red1}
  - {perform: read k4, client: c1, through: green1, result: 4}
check: [linearizable]
seeds: 1..1
