# Two-phase commit with strict two-phase locking is strictly serializable.
sim: 1
scenario: quiet_transactions
about: >-
  There are no faults. Transactions of up to four operations append to and read lists. Deadlocks are
  detected, and the youngest transaction in the cycle is aborted.
nodes: {count: 3, run: two_phase_commit}
clients: {count: 5, timeout: 5s}
workload: {kind: list-append, rate: 10/s, keys: 4}
time: {run: 10s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - invariant: multi-node-commit
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
