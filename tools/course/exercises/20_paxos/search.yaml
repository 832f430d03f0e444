# The starting point of `sim fuzz`, which varies the nodes, the clients, the network and the faults.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 4, timeout: 500ms}
network: {latency: 2ms..10ms}
workload: {kind: write-once, rate: 10/s}
time: {run: 3s, recover: 2s}
faults:
  - {every: 100ms..400ms, random: [crash, partition, duplicate], for: 10ms..300ms, max_down: all}
check: [linearizable, invariants]
