# Five nodes compete for each key, and every message takes the same time.
sim: 1
nodes: {count: 5, exec: [python3, server.py], settings: {services: none, properties: paxos}}
clients: {count: 5, timeout: 3s}
network: {latency: 10ms}
workload: {kind: write-once, operations: 50, operations_per_key: 5, mix: {write: 100%}}
time: {run: 12s, recover: 1s..20s}
check:
  - linearizable
  - invariants
  - available: {outage_at_most: 2s}
seeds: 1..1
