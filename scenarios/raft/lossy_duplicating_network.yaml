# Message loss, duplication and reordering slow Raft down but never violate safety.
sim: 1
scenario: lossy_duplicating_network
about: >-
  The network loses 10% of the messages, duplicates 10% and reorders 20%.
nodes: {count: 5, run: raft}
clients: {count: 4, timeout: 2s}
network:
  latency: {kind: exponential, mean: 3ms}
  loss: 10%
  duplicate: 10%
  reorder: 20%
workload: {kind: register, rate: 8/s, keys: 2}
time: {run: 30s, recover: 5s}
check:
  - linearizable
  - invariants
expect: pass
seeds: 1..10
