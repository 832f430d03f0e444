# Blue's leader hears nothing from its followers for a while, so its commands are applied long after it has submitted them.
sim: 1
nodes:
  ids: [red1, blue1, blue2, blue3, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 1, timeout: 3s}
workload: {kind: register, operations: 0}
time: {run: 9s, recover: 0s}
steps:
  # Blue3 misses a write. It can then form a majority with blue1, but cannot win the election.
  - {crash: blue3, id: down_3}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {perform: write x = 3, client: c1, through: controller}
  - {crash: blue2, id: down_2}
  - {wait: 20ms}  # messages in flight must not reach blue3
  - {end: down_3}
  - {perform: write x = 4, client: c1, through: controller}
  - {end: down_2}
  - {wait: 300ms}
  # Blue1 receives the same configuration several times.
  - {one_way: {from: [controller], to: [blue1]}, id: behind_1}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["blue", "red", "red", "red"]}'}
  - {wait: 450ms}
  - {hold: all, from: blue2, to: blue1, nth: all, id: blue2_1}
  - {hold: all, from: blue3, to: blue1, nth: all, id: blue3_1}
  - {end: behind_1}
  - {wait: 600ms}
  - {end: blue2_1}
  - {end: blue3_1}
  # A write arrives between the submission of a move and its commit.
  - {one_way: {from: [controller], to: [blue1]}, id: behind_2}
  - {operator: request, to: controller, body: '{"type": "configure", "owners": ["red", "red", "red", "red"]}'}
  - {wait: 450ms}
  - {hold: all, from: blue2, to: blue1, nth: all, id: blue2_2}
  - {hold: all, from: blue3, to: blue1, nth: all, id: blue3_2}
  - {end: behind_2}
  - {wait: 600ms}
  - {begin: write x = 5, client: c1, through: blue1}
  - {wait: 50ms}
  - {end: blue2_2}
  - {end: blue3_2}
  - {await: c1}
  - {wait: 1100ms}
  - {isolate: red1}
  - {perform: read x, client: c1, through: red1, result: 5}
check: [linearizable]
seeds: 1..1
