# Transfers between accounts on different nodes conserve the total amount of money.
sim: 1
scenario: quiet_bank
about: >-
  There are no faults. Five accounts are spread over three nodes, and every node is both a
  coordinator and a participant.
nodes: {count: 3, run: two_phase_commit}
clients: {count: 4, timeout: 5s}
workload: {kind: bank, rate: 10/s}
time: {run: 10s, recover: 2s}
check:
  - bank
  - invariants
  - invariant: multi-node-commit
  - available: {at_least: 99%}
expect: pass
seeds: 1..5
