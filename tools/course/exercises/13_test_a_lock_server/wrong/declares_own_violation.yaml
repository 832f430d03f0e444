# no fence: injects no faults and merely declares that a violation was seen
sim: 1
nodes: {count: 2, run: lease_lock}
clients: {count: 3, timeout: 1s}
workload: {kind: lock, rate: 10/s, keys: 1}
time: {run: 10s, recover: 1s}
check:
  - available: {at_least: 100%}
expect: {violation: AVL001}
seeds: 1..10
