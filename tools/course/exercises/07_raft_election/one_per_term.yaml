# All three nodes become candidates before any message arrives. Then votes are delivered, but heartbeats are held back for a while.
sim: 1
nodes: {count: 3, exec: [python3, server.py], settings: {services: none}}
clients: {count: 3, timeout: 300ms}
workload: {kind: unique-ids, rate: 50/s}
time: {run: 2s, recover: 0s}
faults:
  - {at: 0s, hold: RequestVote, nth: all, for: 310ms}
  - {at: 0s, hold: AppendEntries, nth: all, for: 600ms}
check:
  - unique-ids
seeds: 1..3
