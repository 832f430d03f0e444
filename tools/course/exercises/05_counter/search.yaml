# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
# The zones make it keep the number of nodes and clients.
sim: 1
nodes: {count: 3, zones: [a, b, c], exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 1s}
network: {latency: 1ms..100ms}
workload: {kind: counter, rate: 5/s, subtract_max: 5, final_reads: all}
time: {run: 4s, recover: 10s}
check: [{counter: {model: eventual}}]
limits: {events: 50000}
