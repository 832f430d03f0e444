# All nodes execute one log in order, without a voting phase.
sim: 1
scenario: quiet_order
about: >-
  There are no faults. Three sequencers order the transactions, and n1 to n3 execute them. See
  Raptis, Distributed Systems for Practitioners, section on FaunaDB.
nodes: {count: 3, run: calvin}
clients: {count: 4, timeout: 2s}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
