# Granting locks in arrival order lets two nodes order transactions differently.
sim: 1
scenario: first_come_first_served
about: >-
  The broken variant omits the rule that locks are granted in log order. No serial order explains
  the results on both nodes. See Raptis, Distributed Systems for Practitioners, section on FaunaDB.
nodes: {count: 4, run: calvin, variant: first_come_first_served}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 100/s}
time: {run: 5s, recover: 2s}
check:
  - serializable
  - invariant: changes-follow-the-log
expect: {violation: changes-follow-the-log}
seeds: 1..20
