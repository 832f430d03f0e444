# Granting locks in arrival order lets two nodes order transactions differently.
sim: 1
scenario: lock_in_arrival_order
about: >-
  The broken variant omits the rule that locks are granted in log order. No serial order explains
  the results on both nodes. See Raptis, Distributed Systems for Practitioners, section on FaunaDB.
nodes: {count: 3, run: calvin, variant: lock_in_arrival_order}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 100/s}
time: {run: 5s, recover: 2s}
check:
  - serializable
  - invariant: writes-in-log-order
expect: {violation: writes-in-log-order}
seeds: 1..20
