# Red owns all shards. Clients use every node, and for a while the requests that blue passes on are lost.
sim: 1
nodes:
  ids: [red1, blue1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 2s}
workload: {kind: register, operations: 0}
time: {run: 4s, recover: 0s}
steps:
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: read x, client: c1, through: blue1, result: 1}
  - {perform: cas x 1 -> 2, client: c1, through: controller}
  - {perform: cas x 1 -> 3, client: c1, through: blue1, result: fail}
  - {perform: read y, client: c1, through: controller, result: nil}
  - {one_way: {from: [blue1], to: [red1]}, id: lost}
  - {begin: write y = 4, client: c1, through: blue1}
  - {wait: 1s}
  - {end: lost}
  - {await: c1}
  - {perform: read y, client: c1, through: red1, result: 4}
  - {perform: read x, client: c1, through: red1, result: 2}
check: [linearizable]
seeds: 1..1
