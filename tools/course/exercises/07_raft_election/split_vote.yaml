# All three nodes become candidates before any message arrives, and each votes for itself. A leader must be elected later.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 300ms}
workload: {kind: unique-ids, rate: 10/s}
time: {run: 4s, recover: 0s}
faults:
  - {at: 0s, hold: RequestVote, nth: all, for: 310ms}
check:
  - available: {at_least: 30%}
seeds: 1..2
