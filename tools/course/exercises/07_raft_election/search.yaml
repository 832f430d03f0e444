# The starting point of the search: `sim fuzz` draws the cluster, the network and the faults from each seed.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: raft_election}}
clients: {count: 5, timeout: 500ms}
network: {latency: 1ms..20ms}
workload: {kind: unique-ids, rate: 10/s}
time: {run: 5s, recover: 2s}
check:
  - unique-ids
  - available: {served_within: 2s}
