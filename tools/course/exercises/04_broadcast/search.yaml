# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
# The zones make it keep the number of nodes and clients.
sim: 1
nodes: {count: 5, zones: [a, b, c, d, e], exec: [python3, server.py], settings: {services: none}}
clients: {count: 5, timeout: 1s}
network: {latency: 5ms..100ms}
workload: {kind: broadcast, rate: 3/s, mix: {read: 0%, add: 100%}, final_reads: all}
time: {run: 4s, recover: 10s}
check: [set-full, convergence]
limits: {events: 100000}
