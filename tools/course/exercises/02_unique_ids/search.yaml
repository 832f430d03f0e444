# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 200ms}
workload: {kind: unique-ids, rate: 30/s}
time: {run: 2s, recover: 500ms}
check: [unique-ids]
