# Groups of three. During each move, one node of each group crashes; every node has its turn.
sim: 1
nodes:
  ids: [red1, blue1, red2, blue2, red3, blue3, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 3s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 150ms}
  - {crash: red1, id: red_1}
  - {crash: blue1, id: blue_1}
  - {wait: 1s}
  - {perform: cas x 1 -> 3, client: c1, through: controller}
  - {end: red_1}
  - {end: blue_1}
  - {wait: 200ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "red", "red"]}'}
  - {wait: 150ms}
  - {crash: red2, id: red_2}
  - {crash: blue2, id: blue_2}
  - {wait: 1s}
  - {perform: cas x 3 -> 4, client: c1, through: controller}
  - {end: red_2}
  - {end: blue_2}
  - {wait: 200ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 150ms}
  - {crash: red3, id: red_3}
  - {crash: blue3, id: blue_3}
  - {wait: 1s}
  - {perform: cas x 4 -> 5, client: c1, through: controller}
  - {perform: read y, client: c1, through: controller, result: 2}
  - {partition: [[red1, red2, red3], [blue1, blue2, blue3], [controller]]}
  - {perform: read x, client: c1, through: blue1, result: 5}
  - {perform: read y, client: c1, through: red2, result: 2}
check: [linearizable]
seeds: 1..1
