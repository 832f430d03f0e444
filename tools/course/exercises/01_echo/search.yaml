# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
sim: 1
nodes: {count: 2, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
workload: {kind: echo, rate: 20/s}
time: {run: 2s, recover: 1s}
check: [echo, {available: {served_within: 900ms}}]
