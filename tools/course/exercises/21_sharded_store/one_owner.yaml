# Clients use both groups while one of them does not know about a move, or about its completion.
# Green is cut off from the controller, so it keeps sending requests to red.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 3, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 10s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: write z = 3, client: c1, through: red1}
  - {one_way: {from: [controller], to: [green1]}, id: green_behind}
  # Red does not learn of configuration 1.
  - {one_way: {from: [controller], to: [red1]}, id: red_behind}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 500ms}
  - {perform: write x = 4, client: c1, through: red1, result: any}
  - {begin: read x, client: c2, through: blue1}
  - {wait: 300ms}
  - {end: red_behind}
  - {await: c2}
  # Blue does not learn of configuration 2.
  - {wait: 500ms}
  - {one_way: {from: [controller], to: [blue1]}, id: blue_behind}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}'}
  - {wait: 600ms}
  - {begin: write y = 5, client: c1, through: red1}
  - {wait: 200ms}
  - {end: blue_behind}
  - {await: c1}
  - {perform: read y, client: c1, through: blue1, result: 5}
  # Blue may have the shard, but red does not hear of that.
  - {wait: 500ms}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "blue", "red"]}'}
  - {until: {delivered: all, from: red1, to: blue1}}
  - {one_way: {from: [blue1], to: [red1]}, id: unconfirmed}
  - {wait: 500ms}
  - {begin: write z = 6, client: c1, through: blue1}
  - {wait: 100ms}
  - {begin: cas z 3 -> 7, client: c2, through: red1}
  - {begin: write z = 8, client: c3, through: green1}
  - {wait: 100ms}
  - {end: unconfirmed}
  - {end: green_behind}
  - {await: c1}
  - {await: c2, result: any}
  - {await: c3, result: any}
  - {perform: read z, client: c1, through: blue1, result: any}
check: [linearizable]
seeds: 1..1
