# Responses are lost and requests are duplicated, before and after their shard moves.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 2, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {perform: cas y 2 -> 7, client: c2, through: red1}
  - {perform: read y, client: c1, through: red1, result: 7}
  # Green's cas takes effect, but green does not hear of it until the shard is at blue.
  - {one_way: {from: [red1], to: [green1]}, id: deaf}
  - {begin: cas x 1 -> 3, client: c1, through: green1}
  - {wait: 300ms}
  - {perform: read x, client: c2, through: red1, result: any}
  - {perform: write x = 1, client: c2, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 1100ms}
  - {end: deaf}
  - {await: c1, result: any}
  - {perform: read x, client: c2, through: blue1, result: any}
  # A copy of a refused cas arrives when it would succeed.
  - {duplicate: 100%, link: c1>green1, id: copy}
  - {hold: cas, from: c1, nth: all, id: late}
  - {begin: cas z 8 -> 9, client: c1, through: green1}
  - {deliver: cas, from: c1, nth: 1}
  - {await: c1, result: fail}
  - {end: copy}
  - {perform: write z = 8, client: c2, through: red1}
  - {end: late}
  - {wait: 100ms}
  - {perform: read z, client: c1, through: red1, result: 8}
  # A copy of a write arrives after two later requests of its client, and after a move.
  - {duplicate: 100%, link: c1>green1, id: twice}
  - {hold: write, from: c1, nth: all, id: held}
  - {begin: write y = 4, client: c1, through: green1}
  - {deliver: write, from: c1, nth: 1}
  - {await: c1}
  - {end: twice}
  - {perform: cas y 4 -> 5, client: c1, through: red1}
  - {perform: read y, client: c1, through: red1, result: 5}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}'}
  - {wait: 1100ms}
  - {end: held}
  - {wait: 300ms}
  - {perform: read y, client: c1, through: blue1, result: 5}
  # The operator repeats a request. The first copy arrives after the next request.
  - {hold: configure, nth: all, id: old}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "blue", "red", "red"]}', await: false}
  - {deliver: configure, nth: 2}
  - {await: operator}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}', await: false}
  - {deliver: configure, nth: 2}
  - {await: operator}
  - {end: old}
  - {wait: 2s}
  - {isolate: blue1}
  - {perform: read y, client: c1, through: blue1, result: 5}
  - {perform: write x = 6, client: c1, through: blue1}
check: [linearizable]
seeds: 1..1
