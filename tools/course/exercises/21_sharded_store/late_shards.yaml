# The first copies of three shards reach blue four seconds late. By then blue has changed shard 0, has passed on
# shard 1, and is waiting for shard 2 to come back.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {slow: 4s, link: red1>blue1, id: slow}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "blue", "red"]}'}
  - {wait: 700ms}
  - {end: slow}
  - {wait: 1100ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "green", "green", "red"]}'}
  - {wait: 1100ms}
  - {perform: write x = 4, client: c1, through: blue1}
  - {perform: write y = 5, client: c1, through: blue1}
  - {perform: write z = 6, client: c1, through: blue1}
  - {one_way: {from: [green1], to: [blue1]}, id: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "green", "blue", "red"]}'}
  - {wait: 2s}
  - {end: cut}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "blue", "red"]}'}
  - {wait: 2s}
  - {isolate: blue1}
  - {perform: read x, client: c1, through: blue1, result: 4}
  - {perform: read y, client: c1, through: blue1, result: 5}
  - {perform: read z, client: c1, through: blue1, result: 6}
check: [linearizable]
seeds: 1..1
