# Three shards leave red. Afterwards each group must serve its shards alone.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {perform: write k4 = 4, client: c1, through: red1}
  - {perform: write k5 = 5, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "green", "red", "blue"]}'}
  - {wait: 1100ms}
  - {perform: read x, client: c1, through: green1, result: 1}
  - {perform: read y, client: c1, through: red1, result: 2}
  - {perform: read z, client: c1, through: blue1, result: 3}
  - {perform: cas k4 4 -> 6, client: c1, through: controller}
  - {isolate: red1}
  - {isolate: blue1}
  - {isolate: green1}
  - {perform: read x, client: c1, through: blue1, result: 1}
  - {perform: read k5, client: c1, through: blue1, result: 5}
  - {perform: read k4, client: c1, through: blue1, result: 6}
  - {perform: cas y 2 -> 7, client: c1, through: green1}
  - {perform: read y, client: c1, through: green1, result: 7}
  - {perform: read z, client: c1, through: red1, result: 3}
check: [linearizable]
seeds: 1..1
