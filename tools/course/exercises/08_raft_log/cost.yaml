# Without faults, each entry is sent to each follower about once.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 500ms}
workload: {kind: register, rate: 90/s, keys: 2}
time: {run: 5s, recover: 0s}
check:
  - linearizable
  - cost: {messages_per_op: 20, bytes_per_op: 3000}
