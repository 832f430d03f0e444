# Without faults, five Raft nodes elect one stable leader and serve every operation linearizably.
sim: 1
scenario: quiet_cluster
about: >-
  There is one election, followed by normal operation. This is the baseline for the other scenarios.
nodes: {count: 5, run: raft}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 3}
time: {run: 20s, recover: 2s}
check:
  - linearizable
  - invariants
  - available: {at_least: 95%}
expect: pass
