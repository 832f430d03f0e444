# A replica misses a write and then calls elections. It must not replace the log of its group.
sim: 1
nodes:
  ids: [red1, red2, red3, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 3s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  - {isolate: red3, id: cut}
  - {perform: write x = 1, client: c1, through: red1}
  - {wait: 100ms}
  - {crash: red1, id: down_1}
  - {crash: red2, id: down_2}
  - {wait: 1s}
  - {end: cut}
  - {end: down_1}
  - {end: down_2}
  - {wait: 1s}
  - {perform: read x, client: c1, through: red1, result: 1}
check: [linearizable]
seeds: 1..2
