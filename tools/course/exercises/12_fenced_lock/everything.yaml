# The server crashes repeatedly, and clients are paused for longer than a lease.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: lin-kv}}
clients: {count: 3, timeout: 300ms}
workload: {kind: lock, rate: 10/s, mix: {write: 70%, release: 30%}}
time: {run: 8s, recover: 0s}
faults:
  - {every: 1s..3s, random: [crash], among: [n1], for: 10ms..100ms, max_down: all}
  - {every: 1s..2s, random: [pause], among: clients, for: 1s..2s, max_down: all}
check:
  - mutex
  - available: {at_least: 50%}
seeds: 1..3
