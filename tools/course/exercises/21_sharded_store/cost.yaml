# There are no faults and no moves. The clients use all nodes.
sim: 1
nodes:
  ids: [red1, blue1, green1, controller]
  exec: [python3, server.py]
  settings: {services: none}
clients: {count: 4, timeout: 2s}
workload: {kind: register, rate: 100/s, keys: 8, mix: {read: 50%, write: 50%}}
time: {run: 1500ms, recover: 0s}
check:
  - linearizable
  - cost: {messages_per_op: 3, latency: {p50: 20ms}}
seeds: 1..1
