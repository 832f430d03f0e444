# A shard arrives at a leader that is cut off from the rest of its group.
sim: 1
nodes:
  ids: [red1, blue1, blue2, blue3, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 2, timeout: 3s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  # Blue3 misses a write. It can then form a majority with blue1, but cannot win the election.
  - {crash: blue3, id: down_3}
  - {perform: write x = 1, client: c1, through: red1}
  - {perform: write y = 2, client: c1, through: red1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {perform: write x = 3, client: c1, through: controller}
  - {crash: blue2, id: down_2}
  - {wait: 20ms}  # messages in flight must not reach blue3
  - {end: down_3}
  - {perform: write x = 4, client: c1, through: controller}
  - {end: down_2}
  - {wait: 300ms}
  - {one_way: {from: [controller], to: [red1]}, id: red_behind}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "blue", "red", "red"]}'}
  - {wait: 600ms}
  - {partition: [[red1, blue1, controller], [blue2, blue3]], id: cut}
  - {end: red_behind}
  - {wait: 700ms}
  - {perform: write x = 5, client: c1, through: blue2}
  - {begin: read x, client: c2, through: blue1}
  - {wait: 100ms}
  - {crash: blue1}
  - {end: cut}
  - {perform: read y, client: c1, through: blue2, result: 2}
  - {await: c2, result: any}
check: [linearizable]
seeds: 1..1
