# The node crashes and restarts. Its program loses all in-memory state.
sim: 1
nodes: {count: 1, exec: [python3, server.py], settings: {services: none}}
clients: {count: 2, timeout: 200ms}
workload: {kind: unique-ids, rate: 20/s}
time: {run: 3s, recover: 0s}
check: [unique-ids, {available: {outage_at_most: 1s}}]
faults:
  - {at: 1s, kill: n1, for: 200ms}
seeds: 1..2
