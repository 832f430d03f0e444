# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
# The zones make it keep the number of nodes and clients.
sim: 1
nodes: {count: 3, zones: [a, b, c], exec: [python3, server.py], settings: {services: none}}
clients: {count: 4, timeout: 500ms}
network: {latency: 1ms..5ms}
workload: {kind: list-append, rate: 8/s, keys: 6}
time: {run: 3s, recover: 2s}
check: [strict-serializable]
