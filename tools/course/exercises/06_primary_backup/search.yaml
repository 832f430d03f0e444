# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
# The zones make it keep the number of nodes and clients.
sim: 1
nodes: {count: 3, zones: [a, b, c], exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 300ms}
network: {latency: 1ms..10ms}
workload: {kind: register, rate: 10/s, keys: 2}
time: {run: 4s, recover: 500ms}
check: [linearizable]
