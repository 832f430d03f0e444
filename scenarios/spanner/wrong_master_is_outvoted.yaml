# One wrong time master of three has no effect.
sim: 1
scenario: wrong_master_is_outvoted
about: >-
  The reference clock of time_master1 is three seconds behind from the start. See Corbett et al.
  2012, section 3, on Marzullo's algorithm.
nodes: {count: 3, run: spanner}
clients: {count: 2, timeout: 2s}
clocks:
  - {node: time_master1, offset: -3s}
workload: {kind: list-append, rate: 5/s}
time: {run: 4s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
