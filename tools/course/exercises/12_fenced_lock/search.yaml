# The starting point of the search: `sim fuzz` draws the network, the workload and the faults from each seed.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 3, timeout: 300ms}
network: {latency: 1ms..5ms}
workload: {kind: lock, rate: 15/s, keys: 2, mix: {write: 60%, release: 40%}}
time: {run: 3s, recover: 500ms}
check:
  - mutex: {model: fenced-lock}
