# The starting point of the search: `sim fuzz` draws the cluster, the network and the faults from each seed.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: raft}}
clients: {count: 4, timeout: 500ms}
network: {latency: 1ms..10ms}
workload: {kind: register, rate: 50/s, keys: 3}
time: {run: 4s, recover: 2s}
check:
  - linearizable
  - available: {served_within: 2s}
