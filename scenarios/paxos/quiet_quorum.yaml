# Without faults, five servers elect one leader, which needs one round trip per command.
sim: 1
scenario: quiet_quorum
about: >-
  Phase 1 runs once, and after that only phase 2 runs. This is the baseline for the other scenarios.
nodes: {count: 5, run: paxos}
clients: {count: 4, timeout: 1s}
workload: {kind: register, rate: 10/s, keys: 3}
time: {run: 20s, recover: 2s}
check:
  - linearizable
  - invariants
  - available: {at_least: 95%}
expect: pass
seeds: 1..5
