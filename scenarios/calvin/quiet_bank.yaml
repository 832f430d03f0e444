# Calvin conserves money in transfers between nodes without two-phase commit.
sim: 1
scenario: quiet_bank
about: >-
  Each participant reads both balances and detects an overdraft itself. The decision is
  deterministic, so a node would repeat it after a crash.
  See Raptis, Distributed Systems for Practitioners, section on FaunaDB.
nodes: {count: 3, run: calvin}
clients: {count: 4, timeout: 2s}
workload: {kind: bank, rate: 20/s, balance: 5}
time: {run: 5s, recover: 2s}
check:
  - bank
  - invariants
  - invariant: aborted-by-all
expect: pass
seeds: 1..10
