# Commit wait preserves real-time order by waiting until the timestamp has passed on every clock.
sim: 1
scenario: quiet_clocks
about: >-
  There are no faults. The servers' clocks drift, and the time masters are off by almost their
  bound. See Raptis, Distributed Systems for Practitioners, section on Spanner.
nodes: {count: 3, run: spanner}
clients: {count: 4, timeout: 2s}
clocks:
  - {node: n1, drift: 5000ppm}
  - {node: n2, drift: -5000ppm}
  - {node: time_master1, offset: 900us}
  - {node: time_master2, offset: -900us}
workload: {kind: list-append, rate: 20/s}
time: {run: 5s, recover: 2s}
check:
  - strict-serializable
  - invariants
  - available: {at_least: 99%}
expect: pass
seeds: 1..10
