# Commit wait preserves real-time order by waiting until the timestamp has passed on every clock.
sim: 1
scenario: quiet_clocks
about: >-
  There are no faults, and the clocks are off by up to 5 ms. See Raptis, Distributed Systems for
  Practitioners, section on Spanner.
nodes: {count: 4, run: spanner}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, offset: 5ms}
  - {node: n2, offset: -5ms}
  - {node: c1, offset: -5ms}
  - {node: c2, offset: 5ms}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
