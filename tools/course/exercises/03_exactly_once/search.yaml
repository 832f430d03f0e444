# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
# The zones make it keep the number of nodes and clients.
sim: 1
nodes: {count: 3, zones: [a, b, c], exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 1s}
network: {latency: 1ms..10ms}
workload: {kind: counter, rate: 20/s, mix: {add: 100%}}
time: {run: 2s, recover: 4s}
check: [counter]
